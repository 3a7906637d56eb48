package io.stowage.system.console;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** Saves what a browser shows, with its 256 commonest colours: a third of the size. */
final class Pictures {
    private Pictures() {}

    /** The page from its top to the end of an element. */
    static void save(final Browser browser, final int width, final boolean isDark, final String last, final Path file)
            throws IOException {
        browser.screen(width, 900, isDark);
        final int height = browser.run("""
                scrollTo(0, 0);
                return new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)))
                    .then(() => Math.ceil(document.querySelector(arguments[0]).getBoundingClientRect().bottom))""", last).intValue();
        browser.screen(width, height + 13, isDark);
        final BufferedImage full = ImageIO.read(new ByteArrayInputStream(browser.picture()));
        final int[] pixels = full.getRGB(0, 0, full.getWidth(), full.getHeight(), null, 0, full.getWidth());
        final Map<Integer, Integer> counts = new HashMap<>();
        IntStream.of(pixels).forEach(pixel -> counts.merge(pixel, 1, Integer::sum));
        final Set<Integer> shades = new HashSet<>();
        final int[] palette = counts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .mapToInt(Map.Entry::getKey)
                // Of the rare ones, one of each shade: else the greys of the text leave no room for a red word.
                .filter(colour -> shades.add(colour & 0xF0F0F0) || counts.getOrDefault(colour, 0) > 300)
                .limit(256)
                .toArray();
        final BufferedImage small = new BufferedImage(
                full.getWidth(),
                full.getHeight(),
                BufferedImage.TYPE_BYTE_INDEXED,
                new IndexColorModel(8, palette.length, palette, 0, false, -1, DataBuffer.TYPE_BYTE));
        small.setRGB(0, 0, full.getWidth(), full.getHeight(), pixels, 0, full.getWidth());
        Files.createDirectories(file.getParent());
        ImageIO.write(small, "png", file.toFile());
        System.out.println("saved " + file.toAbsolutePath().normalize());
    }
}
