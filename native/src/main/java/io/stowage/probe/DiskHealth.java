package io.stowage.probe;

/**
 * One real disk, and what it says of itself.
 *
 * @param device the kernel's name, as in {@code nvme3n1} or {@code sda}
 * @param report its answer, or why there is none: no permission, no SMART, asleep, gone, or no answer in time
 */
public record DiskHealth(String device, Reading<DiskHealthReport> report) {}
