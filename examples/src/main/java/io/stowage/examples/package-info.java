/**
 * Programs to copy from: an extent manager, a storage daemon and a service manager, written with the SDK alone.
 */
@NullMarked
package io.stowage.examples;

import org.jspecify.annotations.NullMarked;
