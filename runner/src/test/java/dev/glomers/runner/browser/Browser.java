package dev.glomers.runner.browser;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** Chromium without a window, which remembers each request and each word on its console. */
final class Browser implements Tab {
    static final Optional<Path> CHROMIUM = onPath("chromium");
    static final Optional<Path> DRIVER = onPath("chromedriver");

    /** Only the long tests take pictures, for people: a long page costs a second of CPU time. */
    private static final boolean HAS_PICTURES = Boolean.getBoolean("glomers.long");

    /** Colours don't move anything, so those of the night are only for the pictures. */
    static final List<String> SCHEMES = HAS_PICTURES ? List.of("light", "dark") : List.of("light");

    private static final Path PICTURES = Path.of("target", "screenshots");
    /** It warns of a module that we don't use. Held here, or its level would be forgotten. */
    private static final Logger CDP_VERSIONS = Logger.getLogger("org.openqa.selenium.devtools.CdpVersionFinder");

    private static final Pattern REQUEST =
            Pattern.compile("\"method\":\"Network\\.requestWillBeSent\".*?\"request\":\\{.*?\"url\":\"([^\"]*)\"");
    private static final List<String> FLAGS = List.of(
            "--headless=new",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--disable-dev-shm-usage",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-breakpad",
            "--disable-domain-reliability",
            "--no-pings",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
            "--hide-scrollbars");

    private final ChromeDriver driver;
    private String scheme = "light";

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    static Optional<Path> onPath(String program) {
        return Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** A browser whose profile is new. */
    static Browser start() {
        CDP_VERSIONS.setLevel(Level.SEVERE);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(CHROMIUM.orElseThrow().toFile());
        options.addArguments(FLAGS);
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, Level.ALL);
        options.setCapability("goog:loggingPrefs", logs);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER.orElseThrow().toFile())
                .usingAnyFreePort()
                .build();
        return new Browser(new ChromeDriver(service, options));
    }

    /** Opens a file in a page of this width, in CSS pixels. */
    Browser open(Path file, int width) {
        return open(file.toAbsolutePath().toUri(), width);
    }

    @Override
    public Browser open(URI address, int width) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        driver.get(address.toString());
        return this;
    }

    /** As if the system were set to dark or light. */
    Browser system(String scheme) {
        this.scheme = scheme;
        return medium("");
    }

    /** As if the page were shown on this medium, such as {@code print}; empty for the screen. */
    Browser medium(String medium) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("media", medium, "features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        return this;
    }

    /** What has the focus. */
    WebElement focused() {
        return driver.switchTo().activeElement();
    }

    String address() {
        return Objects.requireNonNull(driver.getCurrentUrl());
    }

    String title() {
        return Objects.requireNonNull(driver.getTitle());
    }

    WebElement the(String selector) {
        return driver.findElement(By.cssSelector(selector));
    }

    List<WebElement> all(String selector) {
        return driver.findElements(By.cssSelector(selector));
    }

    /** What can be read in each, in one call: a table has hundreds. */
    List<String> texts(String selector) {
        Object texts = script("return [...document.querySelectorAll(`" + selector + "`)]"
                + ".map(element => element.checkVisibility() ? element.innerText.trim() : '')");
        return ((List<?>) texts).stream().map(String::valueOf).toList();
    }

    /** What this script returns. */
    Object script(String script) {
        return Objects.requireNonNull(driver.executeScript(script), () -> "nothing came of " + script);
    }

    /** What this script returns in the end: its last argument is called with it. */
    Object promised(String script) {
        return Objects.requireNonNull(driver.executeAsyncScript(script), () -> "nothing came of " + script);
    }

    @Override
    public String evaluate(String expression) {
        return (String) script("return Promise.resolve(" + expression + ").then(String)");
    }

    @Override
    public void press(CharSequence keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** All of the page, in {@code target/screenshots/<name>.png}. */
    void picture(String name) throws IOException {
        if (!HAS_PICTURES) {
            return;
        }
        Map<String, Object> taken = driver.executeCdpCommand(
                "Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", true));
        Files.createDirectories(PICTURES);
        Files.write(
                PICTURES.resolve(name + ".png"),
                OutputType.BYTES.convertFromBase64Png(String.valueOf(taken.get("data"))));
    }

    /** The part of the page that fits into the window, as a PNG. */
    byte[] screenshot() {
        return driver.getScreenshotAs(OutputType.BYTES);
    }

    @Override
    public List<String> console() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .toList();
    }

    /** The addresses that were asked for since the last call, other than of files here and of data in the page. */
    List<String> requestsThatLeft() {
        return driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream()
                .map(entry -> REQUEST.matcher(entry.getMessage()))
                .filter(Matcher::find)
                .map(request -> request.group(1))
                .filter(address -> !address.startsWith("file:") && !address.startsWith("data:"))
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
