package io.stowage.probe;

import java.nio.file.Path;

/** Parses sysfs files that list options with the active one in brackets: {@code none [mq-deadline] kyber}. */
final class SysfsChoice {
    private SysfsChoice() {}

    /** Returns the active option: the one in brackets, or the file's only word. */
    static Reading<String> of(final Path file) {
        return KernelText.text(file).flatMap(text -> {
            final int open = text.indexOf('[');
            final int close = text.indexOf(']', open + 1);
            if (open >= 0 && close > open + 1) {
                return Reading.measured(text.substring(open + 1, close));
            }
            return text.contains(" ")
                    ? Reading.unavailable(file + ": '" + text + "' marks none as chosen")
                    : Reading.measured(text);
        });
    }
}
