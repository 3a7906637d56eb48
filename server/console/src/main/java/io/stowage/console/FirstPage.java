package io.stowage.console;

import io.stowage.common.text.Printable;
import io.stowage.common.text.Text;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renders the console's initial HTML page, which shows the full health summary without JavaScript. {@code verdict.js}
 * renders the same content and keeps it up to date.
 */
final class FirstPage {
    private FirstPage() {}

    static String of(final Verdict verdict, final String about, final Instant time) {
        return """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%s · Stowage</title>
            <link rel="icon" href="data:,">
            <link rel="stylesheet" href="console/console.css">
            <script type="module" src="console/main.js"></script>
            <body>
            <div id="first" class="page">
            <header class="top"><span class="brand">Stowage</span><span class="about">%s</span><span class="age">As of %s</span></header>
            <main>
            <section class="verdict card %s" aria-labelledby="verdict">
            <div class="headline"><span class="sign" aria-hidden="true"></span><div><h1 id="verdict">%s</h1><p>%s</p></div></div>
            %s</section>
            <noscript><p class="dim">Reload to update. Free space, data movement and the map need JavaScript.</p></noscript>
            </main>
            </div>
            """.formatted(
                        text(verdict.title()),
                        text(about),
                        time.truncatedTo(ChronoUnit.SECONDS),
                        verdict.tone(),
                        text(verdict.title()),
                        text(verdict.lead()),
                        each(verdict.items(), FirstPage::finding));
    }

    private static String finding(final Verdict.Item item) {
        final String places = each(
                        item.places(),
                        place -> "<li>" + text(place.name() + (place.detail().isEmpty() ? "" : ": " + place.detail()))
                                + "</li>")
                + (item.more() == 0 ? "" : "<li>and " + Text.count(item.more()) + " more</li>");
        return """
            <article class="finding %s">
            <h2><span class="tag">%s</span> <span>%s</span></h2>
            <dl>%s
            <dt>Effect</dt><dd>%s <span class="code">%s</span>%s</dd>
            <dt>What to do</dt><dd class="hint">%s</dd></dl>
            </article>
            """.formatted(
                        item.tone(),
                        item.label(),
                        text(item.reason()),
                        places.isEmpty() ? "" : "<dt>Where</dt><dd><ul class=\"places\">" + places + "</ul></dd>",
                        text(item.effect()),
                        item.code(),
                        each(
                                item.consequences(),
                                other -> "<p>" + text(other.reason()) + " <span class=\"code\">" + other.code()
                                        + "</span></p>"),
                        each(item.hint(), part -> part.isCommand() ? command(part) : text(part.text())));
    }

    private static String command(final Verdict.Part part) {
        final String caution = part.caution().isEmpty() ? "" : "<span class=\"caution\">" + part.caution() + "</span>";
        return "<span class=\"command\"><code>" + text(part.text()) + "</code>" + caution + "</span>";
    }

    private static <T> String each(final List<T> all, final Function<T, String> html) {
        return all.stream().map(html).collect(Collectors.joining());
    }

    /** Escapes text for HTML element content. The result is not safe inside an attribute. */
    private static String text(final String words) {
        return Printable.of(words).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
