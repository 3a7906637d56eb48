/** Tests of the load generators and the durable throughput benchmark. */
@NullMarked
package io.stowage.bench.load;

import org.jspecify.annotations.NullMarked;
