/** Example programs that use only the SDK: an extent manager, a storage daemon and a service manager. */
@NullMarked
package io.stowage.examples;

import org.jspecify.annotations.NullMarked;
