/**
 * The Java SDK of Stowage. Choose the entry point for what you are writing:
 *
 * <ul>
 *   <li>{@link io.stowage.client.keeper.ExtentKeeper} for a service that stores extents. It allocates, reports, repairs
 *       and cleans up; you provide the extent table and the data path. Start here.
 *   <li>{@link ChunkClient} for a storage daemon.
 *   <li>{@link io.stowage.client.blocking.BlockingOperator} for tools and tests that want synchronous calls, or
 *       {@link OperatorClient} for non-blocking ones.
 *   <li>{@link ExtentManagerClient}, the layer below the keeper, for an extent manager that schedules its own repairs
 *       or must not allocate objects.
 * </ul>
 *
 * <p>Each takes a {@link SessionContext} with the server's address, the caller's identity and the timeouts:
 *
 * <pre>{@code
 * SessionContext session = new SessionContext()
 *         .channel("aeron:udp?endpoint=localhost:5707")
 *         .embeddedDriver(true)
 *         .senderId(7)
 *         .incarnation(System.currentTimeMillis());
 * try (ExtentKeeper keeper = ExtentKeeper.connect(new ExtentKeeper.Context(session, table, disks))) {
 *     keeper.allocate(1, kind).thenAccept(extent -> System.out.println(extent.currentChunks()));
 *     while (running) {
 *         idleStrategy.idle(keeper.poll());
 *     }
 * }
 * }</pre>
 *
 * <p>The clients are driven by the caller's duty cycle and are not thread-safe. Only the {@code connect} methods and
 * the {@code blocking} package block.
 */
@NullMarked
package io.stowage.client;

import org.jspecify.annotations.NullMarked;
