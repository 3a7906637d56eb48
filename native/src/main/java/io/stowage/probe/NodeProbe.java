package io.stowage.probe;

import io.stowage.probe.linux.Platform;
import io.stowage.probe.linux.Uname;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Collects a hardware inventory of this machine. It returns within its time limit even if a device hangs, writes
 * nothing, and throws no exceptions: a value that cannot be read carries the reason. Interrupting the calling thread
 * cancels the remaining waits.
 *
 * <p>Reuse one instance: it does not query disks and file servers that still have a call outstanding, so its threads do
 * not accumulate. Thread-safe.
 */
public final class NodeProbe {
    private final CpuProbe cpus;
    private final MemoryProbe memory;
    private final FileSystemProbe fileSystems;
    private final BlockDeviceProbe blockDevices;
    private final NetworkProbe network;
    private final DiskHealthProbe disks;
    private final DiskStack stack;
    private final BoundedCalls calls = new BoundedCalls();
    private final long answerLimitNs;
    private final long totalLimitNs;

    private NodeProbe(final Context context) {
        answerLimitNs = context.answerLimitNs;
        totalLimitNs = context.totalLimitNs;
        cpus = new CpuProbe(context.roots);
        memory = new MemoryProbe(context.roots);
        fileSystems = new FileSystemProbe(context.roots, answerLimitNs);
        blockDevices = new BlockDeviceProbe(context.roots, answerLimitNs);
        network = new NetworkProbe(answerLimitNs);
        disks = new DiskHealthProbe(context.roots, answerLimitNs);
        stack = new DiskStack(context.roots);
    }

    /**
     * Collects this machine's hardware inventory within the time limit. A value that cannot be read carries the reason.
     */
    public NodeReport probe() {
        final Deadline deadline = new Deadline(totalLimitNs);
        final Reading<Uname> uname = ReadingSource.readingOf(Uname::current);
        final Reading<List<FileSystemReport>> mounted = fileSystems.mounted(deadline);
        final Reading<List<BlockDeviceReport>> devices = blockDevices.list(deadline);
        return new NodeReport(
                hostName(uname, deadline),
                uname.map(Uname::system).orElse(property("os.name")),
                uname.map(Uname::release).or(kernelOfJvm()),
                uname.map(Uname::machine).orElse(property("os.arch")),
                cpus.probe(),
                memory.probe(),
                mounted,
                devices,
                network.cards(deadline),
                disksBehind(mounted.orElse(List.of()), devices.orElse(List.of())),
                devices.map(all -> disks.of(realAmong(all), deadline.limitNs(answerLimitNs))),
                deadline.elapsedNs());
    }

    private Map<Path, Reading<List<String>>> disksBehind(
            final List<FileSystemReport> mounted, final List<BlockDeviceReport> devices) {
        final Map<Path, Reading<List<String>>> behind = new LinkedHashMap<>();
        mounted.forEach(each -> behind.put(each.mountPoint(), ReadingSource.readingOf(() -> stack.behind(each))));
        devices.forEach(each -> behind.put(each.node(), ReadingSource.readingOf(() -> stack.behindName(each.name()))));
        return Collections.unmodifiableMap(behind);
    }

    private static List<String> realAmong(final List<BlockDeviceReport> devices) {
        return devices.stream()
                .filter(device -> !device.virtual())
                .map(BlockDeviceReport::name)
                .toList();
    }

    /** Returns the file system probe that {@link #probe} uses. */
    public FileSystemProbe fileSystems() {
        return fileSystems;
    }

    /** Returns the CPU probe that {@link #probe} uses. */
    public CpuProbe cpus() {
        return cpus;
    }

    // Returns the host name. On platforms other than Linux it comes from the resolver, which may block on the network.
    private Reading<String> hostName(final Reading<Uname> uname, final Deadline deadline) {
        if (Platform.current().isSupported()) {
            return uname.map(Uname::hostName);
        }
        return calls.call(
                "host name",
                deadline.limitNs(answerLimitNs),
                () -> InetAddress.getLocalHost().getHostName());
    }

    private static Reading<String> kernelOfJvm() {
        return Reading.measured(property("os.version"));
    }

    private static String property(final String name) {
        return System.getProperty(name, "unknown");
    }

    /** A builder for the probe's kernel paths and timeouts. Not thread-safe. */
    public static final class Context {
        /** Default time to wait for each file system, device and network card: 1 s. */
        public static final long ANSWER_LIMIT_NS_DEFAULT = TimeUnit.SECONDS.toNanos(1);
        /** Default time for the whole probe: 5 s. */
        public static final long TOTAL_LIMIT_NS_DEFAULT = TimeUnit.SECONDS.toNanos(5);
        /** The maximum value of both timeouts: 10 min. */
        public static final long LIMIT_NS_MAX = TimeUnit.MINUTES.toNanos(10);

        private KernelRoots roots = KernelRoots.live();
        private long answerLimitNs = ANSWER_LIMIT_NS_DEFAULT;
        private long totalLimitNs = TOTAL_LIMIT_NS_DEFAULT;
        private boolean concluded;

        /** Creates a context for this machine, with the default timeouts. */
        public Context() {}

        /** Sets the locations of procfs, sysfs and the device nodes. */
        public Context roots(final KernelRoots value) {
            roots = value;
            return this;
        }

        /**
         * Sets the timeout for each file system, device and network card.
         *
         * @param ns from 1 to {@link #LIMIT_NS_MAX}
         */
        public Context answerLimitNs(final long ns) {
            answerLimitNs = ns;
            return this;
        }

        /**
         * Sets the timeout for the whole probe.
         *
         * @param ns from 1 to {@link #LIMIT_NS_MAX}
         */
        public Context totalLimitNs(final long ns) {
            totalLimitNs = ns;
            return this;
        }

        /**
         * Validates the timeouts and creates the probe.
         *
         * @throws IllegalArgumentException if a timeout is out of range
         * @throws IllegalStateException if this context has already created a probe
         */
        public NodeProbe conclude() {
            if (concluded) {
                throw new IllegalStateException("the context was already used; create a new one");
            }
            check("answerLimitNs", answerLimitNs);
            check("totalLimitNs", totalLimitNs);
            concluded = true;
            return new NodeProbe(this);
        }

        private static void check(final String name, final long ns) {
            if (ns < 1 || ns > LIMIT_NS_MAX) {
                throw new IllegalArgumentException(name + " is " + ns + "; choose from 1 to " + LIMIT_NS_MAX);
            }
        }

        @Override
        public String toString() {
            return "NodeProbe.Context{roots=" + roots + ", answerLimitNs=" + answerLimitNs + ", totalLimitNs="
                    + totalLimitNs + "}";
        }
    }
}
