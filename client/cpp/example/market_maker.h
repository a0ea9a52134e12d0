#pragma once

#include <tallystick/directory.h>
#include <tallystick/feed.h>
#include <tallystick/session.h>

#include <iostream>

#include "options.h"
#include "quoter.h"

namespace tallystick::example {

using Clock = std::chrono::steady_clock;

/// Connects a Quoter to a session and a feed.
class MarketMaker final : SessionListener, FeedListener {
public:
    explicit MarketMaker(const Options& options)
        : options_(options), session_(sessionConfig(options), *this), feed_({gatewayConfig(options)}, *this) {}

    bool hasStarted() const { return quoter_.has_value(); }
    std::int64_t fills() const { return fills_; }
    std::string position() const { return formatDecimal(quoter_->position(), instrument_.qtyDecimals); }

    void work() {
        const int done = session_.poll() + feed_.poll();
        for (const Ending* ending : {session_.ending(), feed_.ending()}) {
            if (ending != nullptr) {
                throw std::runtime_error(ending->text);
            }
        }
        if (quoter_) {
            requote();
        } else if (directory_.load(session_)) {
            start();
        }
        if (done == 0) {
            waitFor(PAUSE, session_, feed_);
        }
    }

    /// Cancels the quotes and logs out. Returns false if the exchange has not confirmed that in time.
    bool finish() {
        MassCancel own;
        own.sessionId = session_.sessionId();
        const auto deadline = Clock::now() + std::chrono::seconds(10);
        bool isSent = false;
        while (session_.ending() == nullptr && Clock::now() < deadline) {
            isSent = isSent || session_.massCancel(own);
            if (session_.poll() == 0) {
                waitFor(PAUSE, session_);
            }
        }
        return isCancelled_;
    }

private:
    static constexpr std::chrono::milliseconds PAUSE{10};

    static GatewayConfig gatewayConfig(const Options& options) {
        return {options.required("--gateway", "TALLY_GATEWAY"), options.text("--tls-ca", std::getenv("TALLY_TLS_CA"))};
    }

    static SessionConfig sessionConfig(const Options& options) {
        SessionConfig config;
        config.gateway = gatewayConfig(options);
        config.keyFile = options.required("--key", "TALLY_KEY");
        config.participant = options.text("--participant");
        config.name = options.text("--session", "market-maker");
        config.cancelOnDisconnect = CancelOnDisconnect::BOTH;
        config.cancelWindow = std::chrono::seconds(1);
        config.maxAge = std::chrono::milliseconds(200);
        return config;
    }

    void start() {
        const std::string symbol = options_.text("--symbol", "ABC");
        const Instrument* instrument = directory_.instrument(symbol);
        const Account* account = directory_.account(options_.text("--account"));
        if (instrument == nullptr || account == nullptr) {
            throw std::invalid_argument(instrument == nullptr ? "unknown symbol " + symbol
                                                              : "the participant has no such account");
        }
        instrument_ = *instrument;
        accountId_ = account->id;
        const auto quantity = [&](const char* name, Quantity tenth) {
            const Quantity fallback = tenth > instrument_.maxQty / 10 ? tenth : 10 * tenth;
            return options_.positive(name, instrument_.qtyDecimals, fallback, instrument_.lotSize);
        };
        const Quantity size = quantity("--size", instrument_.minQty);
        quoter_.emplace(Quoter::Terms{size, quantity("--max-position", size), options_.positive("--ticks", 0, 1),
                                      options_.positive("--price", instrument_.priceDecimals, ABSENT)});
        // An earlier run may have left a quote.
        send({instrument_.id});
        std::cout << "quoting " << symbol << " for account " << account->name << std::endl;
    }

    void requote() {
        if (session_.unacknowledged() > 0 || Clock::now() < nextQuoteAt_) {
            return;
        }
        const auto found = feed_.books().find(instrument_.id);
        const bool isLive = feed_.isLive() && found != feed_.books().end();
        if (const auto quote = quoter_->next(instrument_.id, isLive ? &found->second : nullptr)) {
            send(*quote);
        }
    }

    void send(const Quote& quote) {
        MassQuote request{accountId_, &quote, 1};
        request.isPostOnly = true;
        if (session_.massQuote(request)) {
            sent_ = quote;
            nextQuoteAt_ = Clock::now() + PAUSE;
        }
    }

    void onMassQuoteReport(entry::MassQuoteReport& report) override {
        if (!quoter_) {
            return;
        }
        quoter_->resting(Side::BUY) = quoter_->resting(Side::SELL) = {};
        for (auto& side = report.sides(); side.hasNext();) {
            if (side.next().reason() == RejectReason::NONE) {
                const bool isBid = side.side() == Side::BUY;
                quoter_->resting(side.side()) = {isBid ? sent_.bidPx : sent_.askPx, isBid ? sent_.bidQty : sent_.askQty,
                                                 side.orderId()};
            } else if (side.reason() != RejectReason::WOULD_TRADE) {
                std::cerr << side.side() << " rejected: " << side.reason() << '\n';
                nextQuoteAt_ = Clock::now() + std::chrono::seconds(1);
            }
        }
    }

    void onExecutionReport(entry::ExecutionReport& report) override {
        if (!quoter_ || report.instrumentId() != instrument_.id) {
            return;
        }
        if (auto& side = quoter_->resting(report.side()); side.orderId == report.orderId()) {
            side.open = report.leavesQty();
        }
        if (report.execType() == ExecType::TRADE) {
            ++fills_;
            quoter_->onFill(report.side(), report.lastQty());
            std::cout << (report.side() == Side::BUY ? "bought " : "sold ")
                      << formatDecimal(report.lastQty(), instrument_.qtyDecimals) << " at "
                      << formatDecimal(report.lastPx(), instrument_.priceDecimals) << ", position " << position()
                      << std::endl;
        }
    }

    void onMassCancelReport(entry::MassCancelReport& /*report*/) override {
        isCancelled_ = true;
        session_.close();
    }

    void onReport(const entry::ReportHeader& header, const Message& report) override {
        directory_.onReport(header, report);
    }

    // Where the position is in doubt it stops, and cancel-on-disconnect takes the quotes.
    void onReportsLost(Seq /*from*/, Seq /*to*/) override { throw std::runtime_error("reports were lost"); }
    void onTradeBust(entry::TradeBustReport& /*report*/) override { throw std::runtime_error("a trade was busted"); }
    void onBusinessReject(entry::BusinessMessageReject& reject) override { throwIfRejected(reject.reason()); }
    void onGivenUp(const GivenUp& givenUp) override { throwIfRejected(givenUp.reason); }

    static void throwIfRejected(RejectReason::Value reason) {
        if (reason != RejectReason::NONE) {
            throw std::runtime_error(std::string("rejected: ") + RejectReason::c_str(reason));
        }
    }

    void onEstablished() override { std::cout << "logged on at " << session_.gateway() << std::endl; }
    void onDisconnected(const std::string& why) override { std::cerr << why << '\n'; }
    void onStale(const std::string& why) override {
        if (hasStarted()) {
            std::cerr << "no market data: " << why << '\n';
        }
    }

    const Options& options_;
    Session session_;
    Feed feed_;
    Directory directory_;
    Instrument instrument_;
    Id accountId_ = NO_ID;
    std::optional<Quoter> quoter_;
    Quote sent_;
    Clock::time_point nextQuoteAt_;
    std::int64_t fills_ = 0;
    bool isCancelled_ = false;
};

}  // namespace tallystick::example
