package io.stowage.system.fault;

/**
 * One entry of the schedule.
 *
 * @param delayMs from the start of its round.
 * @param target 0 for the member that leads at that time, 1 or 2 for a follower.
 * @param seed for the choices that are specific to the kind.
 */
public record Fault(FaultKind kind, long delayMs, long durationMs, int target, long seed) {}
