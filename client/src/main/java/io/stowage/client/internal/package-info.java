/**
 * The implementation of sessions. <b>Nothing below this package is API</b>, and any release may change it. {@code
 * docs/internals/client.md} describes the packages.
 */
@NullMarked
package io.stowage.client.internal;

import org.jspecify.annotations.NullMarked;
