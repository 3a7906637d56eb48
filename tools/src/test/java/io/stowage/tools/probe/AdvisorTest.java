package io.stowage.tools.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.text.OutputStyle;
import io.stowage.probe.CpuProbe;
import io.stowage.probe.CpuSet;
import io.stowage.probe.KernelRoots;
import io.stowage.probe.MemoryProbe;
import io.stowage.probe.NetworkCardReport;
import io.stowage.probe.NetworkCards;
import io.stowage.probe.NetworkTraffic;
import io.stowage.probe.Reading;
import io.stowage.probe.TuningProbe;
import io.stowage.tools.probe.Advice.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the tuning advice against fake {@code /sys} and {@code /proc} files. The machine has two NUMA nodes, each with
 * two cores of two threads: CPUs 0-1 and 4-5 are on node 0, and CPUs 2-3 and 6-7 on node 1.
 */
final class AdvisorTest {
    private static final String CPUS = "sys/devices/system/cpu/";
    private static final String HUGE_PAGES = "sys/kernel/mm/transparent_hugepage/";

    @TempDir
    private Path root;

    @Test
    void shouldListLatencySourcesOfAnUntunedMachine() throws IOException {
        writeUntunedMachine();

        assertThat(AdviceText.of(advise("", "10.0.0.1"), "stowage.conf", new OutputStyle(false, 100)) + "\n")
                .isEqualTo("""
                        advice for a server with stowage.conf
                         change   governor       powersave on CPU 0-7
                                    costs        after a quiet moment, requests are served at a low clock rate
                                    fix          cpupower -c 0-7 frequency-set -g performance
                         change   C-states       CPU 0-7 may sleep as deep as C6
                                    costs        a request that finds the CPU asleep waits up to 133 us
                                    fix          cpupower -c 0-7 idle-set -D 11
                         change   shared cores   the loop is not pinned to a CPU
                                    costs        requests wait while another thread has the core, for milliseconds at a time
                                    fix          server.cpus = "5" in stowage.conf
                                    fix          isolcpus=1,5 on the kernel's command line, and reboot
                         change   NUMA node      eth0 is on node 0, but the loop may run on CPU 2-3,6-7 of another
                                    costs        each request and each reply crosses the link between the processors
                                    fix          server.cpus = "5" in stowage.conf
                         change   rmem_max       212,992, and should be 4,194,304
                                    costs        a burst overflows the socket, and each lost datagram must be sent again
                                    fix          sysctl -w net.core.rmem_max=4194304
                         change   max_map_count  65,530, and should be 84,096
                                    costs        the server runs out of mappings before it has 20,000 sessions
                                                 (session.max-sessions)
                                    fix          sysctl -w vm.max_map_count=84096
                         change   huge pages     transparent: always
                                    costs        the loop stalls while the kernel clears or merges a huge page
                                    fix          echo madvise > /sys/kernel/mm/transparent_hugepage/enabled
                        """);
    }

    @Test
    void shouldFindNothingOnceTheAdviceIsFollowed() throws IOException {
        writeUntunedMachine();
        write(CPUS + "cpu5/cpufreq/scaling_governor", "performance");
        write(CPUS + "cpu5/cpuidle/state2/disable", "1");
        write(CPUS + "isolated", "1,5");
        write("proc/sys/net/core/rmem_max", "4194304");
        write("proc/sys/vm/max_map_count", "84096");
        write(HUGE_PAGES + "enabled", "always [madvise] never");

        assertThat(advise("5", "10.0.0.1"))
                .hasSize(7)
                .extracting(Advice::verdict)
                .containsOnly(Verdict.FINE);
    }

    @Test
    void shouldDetectASiblingThreadThatIsNotIsolated() throws IOException {
        writeUntunedMachine();
        write(CPUS + "isolated", "5");

        final Advice advice = adviceOn("shared cores", advise("5", ""));

        assertThat(advice.found())
                .isEqualTo("the loop is pinned to CPU 5, but other threads may run on CPU 1, which shares its core");
        assertThat(advice.remedy()).containsExactly("isolcpus=1,5 on the kernel's command line, and reboot");
    }

    @Test
    void shouldNotAdviseIsolatingMostCpusOrANonexistentOne() throws IOException {
        writeUntunedMachine();

        assertThat(adviceOn("shared cores", advise("0-6", "")).remedy())
                .contains("server.cpus = \"7\" in stowage.conf");
        assertThat(adviceOn("shared cores", advise("12", "")).found())
                .isEqualTo("server.cpus is 12, but the CPUs are 0-7");

        write(CPUS + "online", "0-1");
        assertThat(adviceOn("shared cores", advise("", "")).remedy())
                .containsExactly("give the machine 4 CPUs or more");
    }

    @Test
    void shouldIsolateTheCpuThatItRecommendsForTheCard() throws IOException {
        writeUntunedMachine();

        final List<Advice> advice = advise("7", "10.0.0.1");

        assertThat(adviceOn("NUMA node", advice).remedy()).containsExactly("server.cpus = \"5\" in stowage.conf");
        assertThat(adviceOn("shared cores", advice).remedy())
                .containsExactly(
                        "server.cpus = \"5\" in stowage.conf", "isolcpus=1,5 on the kernel's command line, and reboot");
    }

    @Test
    void shouldUseTheNumaNodeOfTheCardWithTheServersAddress() throws IOException {
        writeUntunedMachine();

        assertThat(adviceOn("NUMA node", advise("7", "10.0.1.1")).verdict()).isEqualTo(Verdict.FINE);
        assertThat(adviceOn("NUMA node", advise("7", "10.0.0.1")).verdict()).isEqualTo(Verdict.CHANGE);
        assertThat(adviceOn("NUMA node", advise("7", "a-name")).verdict()).isEqualTo(Verdict.FINE);
    }

    @Test
    void shouldRespectExistingPmQosLatencyLimits() throws IOException {
        writeUntunedMachine();
        write(CPUS + "cpu5/power/pm_qos_resume_latency_us", "n/a");
        write(CPUS + "cpu6/power/pm_qos_resume_latency_us", "20");
        write(CPUS + "cpu7/power/pm_qos_resume_latency_us", "0");
        assertThat(adviceOn("C-states", advise("5-7", "")).found()).isEqualTo("CPU 7 may sleep as deep as C6");

        Files.write(Files.createDirectories(root.resolve("dev")).resolve("cpu_dma_latency"), new byte[] {1, 0, 0, 0});
        assertThat(adviceOn("C-states", advise("", "")).verdict()).isEqualTo(Verdict.FINE);
    }

    @Test
    void shouldReportUnknownIfKernelFilesAreMissing() {
        assertThat(advise("3", "")).hasSize(7).extracting(Advice::verdict).containsOnly(Verdict.UNKNOWN);
    }

    private void writeUntunedMachine() throws IOException {
        write(CPUS + "online", "0-7");
        write(CPUS + "isolated", "");
        for (int cpu = 0; cpu < 8; cpu++) {
            final String directory = CPUS + "cpu" + cpu + '/';
            write(directory + "cpufreq/scaling_governor", "powersave");
            write(directory + "topology/thread_siblings_list", cpu % 4 + "," + (cpu % 4 + 4));
            writeIdleState(directory + "cpuidle/state0/", "POLL", 0);
            writeIdleState(directory + "cpuidle/state1/", "C1E", 10);
            writeIdleState(directory + "cpuidle/state2/", "C6", 133);
        }
        write("sys/devices/system/node/online", "0-1");
        write("sys/devices/system/node/node0/cpulist", "0-1,4-5");
        write("sys/devices/system/node/node1/cpulist", "2-3,6-7");
        for (int node = 0; node < 2; node++) {
            write("sys/devices/pci" + node + "/numa_node", Integer.toString(node));
            Files.createSymbolicLink(
                    Files.createDirectories(root.resolve("sys/class/net")).resolve("eth" + node),
                    Files.createDirectories(root.resolve("sys/devices/pci" + node + "/net/eth" + node)));
        }
        write("proc/sys/net/core/rmem_max", "212992");
        write("proc/sys/vm/max_map_count", "65530");
        write(HUGE_PAGES + "enabled", "[always] madvise never");
        write(HUGE_PAGES + "defrag", "always defer defer+madvise [madvise] never");
    }

    private void writeIdleState(final String directory, final String name, final int latencyUs) throws IOException {
        write(directory + "name", name);
        write(directory + "latency", Integer.toString(latencyUs));
        write(directory + "disable", "0");
    }

    private void write(final String path, final String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text + '\n');
    }

    private List<Advice> advise(final String cpus, final String host) {
        final KernelRoots roots = new KernelRoots(root.resolve("proc"), root.resolve("sys"), root.resolve("dev"));
        return new Advisor(new TuningProbe(roots), new ServerNeeds(CpuSet.parse(cpus), 20_000, host))
                .advise(
                        new CpuProbe(roots).probe(),
                        new MemoryProbe(roots).probe(),
                        Reading.measured(new NetworkCards(List.of(card(0), card(1)))));
    }

    private static Advice adviceOn(final String topic, final List<Advice> advice) {
        return advice.stream()
                .filter(each -> each.topic().equals(topic))
                .findFirst()
                .orElseThrow();
    }

    private static NetworkCardReport card(final int number) {
        final NetworkTraffic idle = new NetworkTraffic(0, 0, 0, 0);
        return new NetworkCardReport(
                "eth" + number,
                number + 2,
                NetworkCardReport.HARDWARE,
                NetworkCardReport.State.UP,
                1500,
                none(),
                List.of(new NetworkCardReport.Address("10.0." + number + ".1", 24)),
                none(),
                none(),
                List.of(),
                none(),
                none(),
                none(),
                none(),
                idle,
                idle);
    }

    private static <T> Reading<T> none() {
        return Reading.unavailable("none");
    }
}
