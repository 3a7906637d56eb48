/** Carries the requests of {@link io.stowage.client.keeper.Replicas} to the storage daemons, over TCP with mutual TLS. */
@NullMarked
package io.stowage.store.tcp;

import org.jspecify.annotations.NullMarked;
