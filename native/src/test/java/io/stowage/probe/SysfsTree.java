package io.stowage.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Builds a fake sysfs tree in an ordinary directory. */
record SysfsTree(Path root) {
    /**
     * Returns the kernel roots that point a probe at this tree. Its {@code proc} and {@code dev} exist only if the test
     * creates them.
     */
    KernelRoots roots() {
        return new KernelRoots(root.resolve("proc"), root.resolve("sys"), root.resolve("dev"));
    }

    /** Writes a file below {@code sys}, with a trailing newline as in the real sysfs. */
    SysfsTree file(final String path, final String content) throws IOException {
        final Path file = root.resolve("sys").resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content + "\n");
        return this;
    }

    /** Creates a symbolic link below {@code sys}. Its target need not exist. */
    SysfsTree link(final String path, final String target) throws IOException {
        final Path link = root.resolve("sys").resolve(path);
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, root.resolve("sys").resolve(target));
        return this;
    }

    /** Lists a device under {@code block} and {@code dev/block}, as links into {@code devices}. */
    SysfsTree blockDevice(final String name, final String number, final String devicePath) throws IOException {
        final Path target = Files.createDirectories(root.resolve("sys/devices").resolve(devicePath));
        final Path byName = Files.createDirectories(root.resolve("sys/block"));
        final Path byNumber = Files.createDirectories(root.resolve("sys/dev/block"));
        Files.createSymbolicLink(byName.resolve(name), byName.relativize(target));
        Files.createSymbolicLink(byNumber.resolve(number), byNumber.relativize(target));
        return file("devices/" + devicePath + "/dev", number);
    }
}
