package io.stowage.probe;

/**
 * The result of reading one physical disk's SMART health.
 *
 * @param device the kernel name, such as {@code nvme3n1} or {@code sda}
 * @param report the health data, or the reason why there is none: no permission, no SMART, spun down, removed, or timed
 *     out
 */
public record DiskHealth(String device, Reading<DiskHealthReport> report) {}
