package io.stowage.probe;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An immutable set of CPU numbers, whose text form is the kernel's list format: {@code 0-3,8}. */
public final class CpuSet {
    /** The largest supported CPU number, which covers the kernel's limit on x86-64 and AArch64. */
    public static final int MAX_CPU = 8191;

    private final BitSet cpus;

    private CpuSet(final BitSet cpus) {
        this.cpus = cpus;
    }

    /**
     * Returns a set of the given CPUs.
     *
     * @param cpus numbers from 0 to {@link #MAX_CPU}
     * @throws IllegalArgumentException if a number is out of range
     */
    public static CpuSet of(final int... cpus) {
        final BitSet bits = new BitSet();
        for (final int cpu : cpus) {
            bits.set(checked(cpu, Integer.toString(cpu)));
        }
        return new CpuSet(bits);
    }

    /** Returns the set of the CPUs whose bits are set. The argument is copied. */
    static CpuSet ofBits(final BitSet bits) {
        return new CpuSet((BitSet) bits.clone());
    }

    /**
     * Parses the kernel's list format.
     *
     * @param list numbers and ranges separated by commas, as in {@code 0-3,8}; blank for none
     * @throws IllegalArgumentException if the list is malformed or a number is out of range
     */
    public static CpuSet parse(final String list) {
        final BitSet bits = new BitSet();
        if (list.isBlank()) {
            return new CpuSet(bits);
        }
        for (final String part : list.strip().split(",", -1)) {
            final int dash = part.indexOf('-');
            final int first = number(dash < 0 ? part : part.substring(0, dash), list);
            final int last = dash < 0 ? first : number(part.substring(dash + 1), list);
            if (last < first) {
                throw malformed(list);
            }
            bits.set(first, last + 1);
        }
        return new CpuSet(bits);
    }

    private static int number(final String digits, final String list) {
        try {
            return checked(Integer.parseInt(digits), list);
        } catch (final NumberFormatException e) {
            throw malformed(list);
        }
    }

    private static int checked(final int cpu, final String list) {
        if (cpu < 0 || cpu > MAX_CPU) {
            throw malformed(list);
        }
        return cpu;
    }

    private static IllegalArgumentException malformed(final String list) {
        return new IllegalArgumentException(
                "'" + list + "' is no list of CPUs; write numbers from 0 to " + MAX_CPU + " and ranges, as in 0-3,8");
    }

    /** Returns whether the CPU with this number is in the set. */
    public boolean contains(final int cpu) {
        return cpu >= 0 && cpus.get(cpu);
    }

    /** Returns the number of CPUs in the set. */
    public int count() {
        return cpus.cardinality();
    }

    /** Returns the CPU numbers in ascending order. */
    public IntStream stream() {
        return cpus.stream();
    }

    /** Returns a copy of the set with one bit for each CPU. */
    BitSet bits() {
        return (BitSet) cpus.clone();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof CpuSet set && set.cpus.equals(cpus);
    }

    @Override
    public int hashCode() {
        return cpus.hashCode();
    }

    /** Returns the set in the kernel's list format, such as {@code 0-3,8}; an empty string for an empty set. */
    @Override
    public String toString() {
        return ranges().stream()
                .map(range -> range[0] == range[1] ? "" + range[0] : range[0] + "-" + range[1])
                .collect(Collectors.joining(","));
    }

    private List<int[]> ranges() {
        return cpus.stream()
                .filter(cpu -> cpu == 0 || !cpus.get(cpu - 1))
                .mapToObj(first -> new int[] {first, cpus.nextClearBit(first) - 1})
                .toList();
    }
}
