/**
 * The server as a whole: a client that reserves and gives back over Aeron IPC, with the journal on, and in the same run an echo
 * of the same bytes over the same kind of channel.
 *
 * <pre>
 *  client thread: RttLoop / PipelineLoop / RateLoop -&gt; Traffic -&gt; Link: StowageClient | EchoClient
 *  host thread:   HostThread -&gt; StandaloneServer | EchoServer, whichever has its turn
 * </pre>
 *
 * <p>{@link io.stowage.bench.load.DoorBenchmark} sends the same traffic by Aeron's IPC, its UDP and TLS to a server with its own threads.
 * {@link io.stowage.bench.load.DurableBenchmark} sets a server that forces its journal beside the services of other systems.
 */
@NullMarked
package io.stowage.bench.load;

import org.jspecify.annotations.NullMarked;
