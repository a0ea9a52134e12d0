#include "recovery.h"

namespace tallystick::detail {

namespace {

constexpr std::size_t MAX_HELD_BYTES = 8 << 20;

}  // namespace

bool Recovery::skipTo(Seq seq) {
    expected_ = history_ == nullptr ? 0 : seq;
    return isActive();
}

void Recovery::hold(const Message& report) {
    if (!isFull_) {
        held_.push_back({expected_++, {report.data(), report.size()}});
        heldBytes_ += report.size();
        isFull_ = heldBytes_ >= MAX_HELD_BYTES;
    }
}

Recovery::Step Recovery::next(Gap missing) {
    const Seq firstHeld = held_.empty() ? expected_ : held_.front().seq;
    if (gapEnd_ == 0 && missing.from < firstHeld) {
        gapEnd_ = firstHeld;
    }
    if (gapEnd_ != 0) {
        missing.to = gapEnd_;
        return readGap(missing);
    }
    if (held_.empty()) {
        stop();
        return {Step::Kind::END};
    }
    current_ = std::move(held_.front().bytes);
    held_.pop_front();
    heldBytes_ -= current_.size();
    return {Step::Kind::DELIVER, 0, Message(current_.data(), current_.size())};
}

Recovery::Step Recovery::readGap(const Gap& gap) {
    if (gap.from == gap.to) {
        history_->close();
        gapEnd_ = 0;
        return {Step::Kind::CONTINUE};
    }
    const Seq found = history_->poll(gap);
    if (found == gap.from) {
        return {Step::Kind::DELIVER, 0, history_->take()};
    }
    if (found > gap.from) {
        return {Step::Kind::LOSE, found, std::nullopt, history_->coveredFrom()};
    }
    if (found == History::UNANSWERED) {
        return {Step::Kind::UNANSWERED};
    }
    return {found == History::UNCOUNTED ? Step::Kind::ATTACH : Step::Kind::WAIT, gap.to};
}

void Recovery::stop() {
    if (isActive()) {
        history_->close();
        held_.clear();
        heldBytes_ = 0;
        expected_ = gapEnd_ = 0;
        isFull_ = false;
    }
}

}  // namespace tallystick::detail
