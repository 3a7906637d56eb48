/**
 * Hardware probes for this machine: CPUs, memory, file systems, block devices, network cards, and disk health and
 * speed. {@link io.stowage.probe.NodeProbe} collects the whole inventory. The agent and the tools use the probes; never
 * call one on the engine's thread, because it may block on a device until its timeout. A value that cannot be measured
 * is returned as a {@link io.stowage.probe.Reading.Unavailable} with the reason, and not as an exception.
 */
@NullMarked
package io.stowage.probe;

import org.jspecify.annotations.NullMarked;
