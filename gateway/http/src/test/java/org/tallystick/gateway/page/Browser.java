package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpCookie;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.PointerInput;
import org.openqa.selenium.interactions.WheelInput;
import org.openqa.selenium.logging.LogEntry;

/** Headless Chromium with the page in it. Input is real input; expectations poll until a deadline. */
final class Browser implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("tallystick.page.patience", 60));

    /** It warns that the typed DevTools classes are missing, which these tests do not use. */
    private static final Logger DEV_TOOLS = Logger.getLogger("org.openqa.selenium.devtools");

    private final ChromeDriver driver;
    private boolean requestsMayFail;

    /** With both programs named, Selenium starts no manager, so it downloads and reports nothing. */
    Browser(int driverPort) {
        DEV_TOOLS.setLevel(Level.SEVERE);
        ChromeOptions options = new ChromeOptions()
                .setBinary(chromium().orElseThrow())
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        "--disable-lcd-text",
                        "--no-proxy-server",
                        "--remote-debugging-pipe",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox");
        }
        options.setCapability("goog:loggingPrefs", Map.of("browser", "ALL"));
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(onPath("chromedriver").orElseThrow())
                        .usingPort(driverPort)
                        .build(),
                options);
        driver.executeCdpCommand(
                "Page.addScriptToEvaluateOnNewDocument", Map.of("source", "{" + resource("/page/faults.js") + "}"));
        desk();
    }

    static void assumeInstalled() {
        assumeTrue(
                chromium().isPresent() && onPath("chromedriver").isPresent(),
                "the tests of the page need chromium and chromedriver on the PATH");
    }

    /** The headless shell is the same engine without the browser's own interface, and needs less CPU time. */
    private static Optional<File> chromium() {
        return onPath("chromium-headless-shell").or(() -> onPath("chromium"));
    }

    private static Optional<File> onPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> new File(folder, program))
                .filter(file -> file.isFile() && file.canExecute())
                .findFirst();
    }

    private static String resource(String name) {
        try (InputStream in = Browser.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Browser desk() {
        return screen(1440, 860, false);
    }

    Browser laptop() {
        return screen(1366, 650, false);
    }

    Browser smallDesk() {
        return screen(1280, 800, false);
    }

    Browser phone() {
        return screen(390, 750, true);
    }

    private Browser screen(int width, int height, boolean isMobile) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", isMobile));
        return this;
    }

    Browser open(URI gateway) {
        return visit(gateway.toString()).live();
    }

    /** Comes with a session, and runs a script once before the page. */
    Browser open(URI gateway, HttpCookie cookie, String script) {
        driver.executeCdpCommand(
                "Network.setCookie",
                Map.of(
                        "url",
                        gateway.toString(),
                        "name",
                        cookie.getName(),
                        "value",
                        cookie.getValue(),
                        "path",
                        cookie.getPath(),
                        "httpOnly",
                        true,
                        "sameSite",
                        "Strict"));
        Map<String, Object> added =
                driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
        visit(gateway.toString());
        driver.executeCdpCommand("Page.removeScriptToEvaluateOnNewDocument", added);
        return live();
    }

    Browser reload() {
        return open(URI.create(driver.getCurrentUrl()));
    }

    Browser visit(String address) {
        driver.get(address);
        return this;
    }

    Browser live() {
        return counts("body[data-stale=false]", 1);
    }

    /** Waits for the frames in which the page draws what it knows. */
    Browser drawn() {
        run("return (async () => { for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame); })()");
        return this;
    }

    Object run(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    private WebElement find(String selector) {
        return (WebElement) await(
                selector + " to be usable",
                () -> run(
                        "return [...document.querySelectorAll(arguments[0])].find(e => e.checkVisibility() && !e.disabled"
                                + " && (e.closest('dialog') || !document.querySelector('dialog[open]')))",
                        selector),
                Objects::nonNull);
    }

    Browser click(String selector) {
        find(selector).click();
        return this;
    }

    Browser doubleClick(String selector) {
        new Actions(driver, Duration.ZERO).doubleClick(find(selector)).perform();
        return this;
    }

    Browser type(String selector, String text) {
        WebElement field = find(selector);
        run("arguments[0].focus(); arguments[0].select()", field);
        field.sendKeys(Keys.BACK_SPACE, text);
        return this;
    }

    Browser choose(String selector, String value) {
        find(selector).findElement(By.cssSelector("[value='" + value + "']")).click();
        return this;
    }

    Browser chooseFile(String selector, Path file) {
        driver.findElement(By.cssSelector(selector)).sendKeys(file.toString());
        return this;
    }

    Browser press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
        return this;
    }

    /** Presses Enter with a time stamp, so that the gap between two presses does not depend on the machine's load. */
    Browser pressEnterAt(Instant time) {
        for (String type : List.of("keyDown", "keyUp")) {
            driver.executeCdpCommand(
                    "Input.dispatchKeyEvent",
                    Map.of(
                            "type",
                            type,
                            "key",
                            "Enter",
                            "text",
                            "\r",
                            "windowsVirtualKeyCode",
                            13,
                            "timestamp",
                            time.toEpochMilli() / 1000.0));
        }
        return this;
    }

    Browser trustAnyCertificate() {
        driver.executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
        return this;
    }

    /** Fills the ticket from {@code "type=STOP qty=5 postOnly"}: a choice, a text, a box to tick. */
    Browser fill(String fields) {
        for (String field : fields.split(" ")) {
            String[] parts = field.split("=", 2);
            String selector = "#ticket-" + parts[0];
            if (parts.length == 1) {
                click(selector);
            } else if (find(selector).getTagName().equals("select")) {
                choose(selector, parts[1]);
            } else {
                type(selector, parts[1]);
            }
        }
        return this;
    }

    /** Sends the ticket, and waits until it is free again. */
    Browser send(String fields) {
        return fill(fields).click("#send").until("!document.getElementById('send').textContent.includes('Sending')");
    }

    Browser select(String ticker) {
        return shows("#watch", ticker).type("#search", ticker + Keys.ENTER).shows("#symbol", ticker);
    }

    Browser pointAt(String selector) {
        new Actions(driver, Duration.ZERO).moveToElement(find(selector)).perform();
        return this;
    }

    Browser wheel(String selector, int pixels) {
        new Actions(driver, Duration.ZERO)
                .scrollFromOrigin(WheelInput.ScrollOrigin.fromElement(find(selector)), 0, pixels)
                .perform();
        return this;
    }

    /** {@return a measure of the element's rectangle in pixels, such as "top" or "height"} */
    double box(String selector, String measure) {
        return ((Number) run("return arguments[0].getBoundingClientRect()[arguments[1]]", find(selector), measure))
                .doubleValue();
    }

    /** Expects all of an element on the screen, with nothing over its middle. */
    Browser hasInView(String selector) {
        return until("""
    (e => {
      const { left, right, top, bottom } = e.getBoundingClientRect();
      return left >= 0 && right <= innerWidth && e.scrollWidth <= e.clientWidth
        && [top + 2, bottom - 2].every(y => e.contains(document.elementFromPoint((left + right) / 2, y)));
    })(document.querySelector('%s'))""".formatted(selector));
    }

    Browser downloadTo(Path folder) {
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
        return this;
    }

    /** Presses the first order line and moves it to a price. A finger then lets go; the mouse waits for {@link #drop}. */
    Browser dragLine(PointerInput.Kind kind, String from, String to) {
        shows("[data-fixed=false] .grip", "@ " + from).drawn();
        Number distance = (Number) run(
                "return import('/view/chart.js').then(({prices}) => Math.round("
                        + "prices.priceToCoordinate(+arguments[1]) - prices.priceToCoordinate(+arguments[0])))",
                from,
                to);
        Actions actions = new Actions(driver, Duration.ZERO);
        if (kind == PointerInput.Kind.TOUCH) {
            actions.setActivePointer(kind, "finger");
        }
        actions.clickAndHold(find(".grip")).moveByOffset(0, distance.intValue());
        (kind == PointerInput.Kind.TOUCH ? actions.release() : actions).perform();
        return this;
    }

    Browser drop() {
        new Actions(driver).release().perform();
        return this;
    }

    /** {@return the text of the visible matches, with single spaces} */
    String text(String selector) {
        return (String) run(
                "return [...document.querySelectorAll(arguments[0])].filter(e => e.checkVisibility())"
                        + ".map(e => e.matches('input') ? e.value : e.innerText).join(' ').replace(/\\s+/g, ' ')",
                selector);
    }

    Browser shows(String selector, String part) {
        await(selector + " to show '" + part + "'", () -> text(selector), text -> text.contains(part));
        return this;
    }

    Browser counts(String selector, long count) {
        await(
                count + " of " + selector,
                () -> run("return document.querySelectorAll(arguments[0]).length", selector),
                found -> found.equals(count));
        return this;
    }

    Browser hasOrders(int count) {
        return counts("#orders tbody tr:not(.ended)", count);
    }

    /** Expects a message, and goes back to the open orders. */
    Browser wasTold(String part) {
        return click("#tab-messages").shows("#messages", part).click("#tab-orders");
    }

    Browser until(String condition) {
        await(condition, () -> run("return " + condition), Boolean.TRUE::equals);
        return this;
    }

    private <T> T await(String what, Supplier<T> look, Predicate<T> isRight) {
        long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        T seen = look.get();
        while (!isRight.test(seen)) {
            if (System.nanoTime() - deadlineNs > 0) {
                fail("expected " + what + ", saw '" + seen + "'\npage: "
                        + text("#top, #stale, #send, #checks, #own-panel, #toasts, dialog") + "\nrequests and clicks: "
                        + run("return window.faults?.trail.slice(-20).join('; ')")
                        + "\nconsole: "
                        + complaints());
            }
            run("return new Promise(requestAnimationFrame)");
            seen = look.get();
        }
        return seen;
    }

    /** Chromium itself logs every refused request and lost connection. */
    Browser expectFailedRequests() {
        requestsMayFail = true;
        return this;
    }

    /** {@return errors and warnings of the console since the last call, violations of the policy among them} */
    List<String> complaints() {
        List<String> found = driver.manage().logs().get("browser").getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .filter(text ->
                        !(requestsMayFail && text.matches("(?s).*/api/v1/.*(Failed to load resource|' failed).*")))
                .toList();
        requestsMayFail = false;
        return found;
    }

    /** {@return the controls that a screen reader could not name} */
    List<String> unnamedControls() {
        List<String> unnamed = new ArrayList<>();
        for (JsonNode node : new ObjectMapper()
                .<JsonNode>valueToTree(driver.executeCdpCommand("Accessibility.getFullAXTree", Map.of()))
                .get("nodes")) {
            if (node.at("/role/value")
                            .asText()
                            .matches("button|textbox|searchbox|combobox|checkbox|slider|tab|link|separator")
                    && node.at("/name/value").asText().isBlank()) {
                unnamed.add(node.toString());
            }
        }
        return unnamed;
    }

    byte[] screenshot() {
        return driver.getScreenshotAs(OutputType.BYTES);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
