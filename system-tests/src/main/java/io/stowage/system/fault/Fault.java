package io.stowage.system.fault;

/**
 * One entry of the fault schedule.
 *
 * @param delayMs the time from the start of the round to the injection.
 * @param target 0 for the member that leads at that time, 1 or 2 for a follower.
 * @param seed the seed for random choices that are specific to the kind.
 */
public record Fault(FaultKind kind, long delayMs, long durationMs, int target, long seed) {}
