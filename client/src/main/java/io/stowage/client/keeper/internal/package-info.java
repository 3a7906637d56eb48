/**
 * The keeper's implementation. <b>Nothing in this package or below it is API</b>, and any release may change it. {@code
 * KeeperParts} assembles the packages, and {@code docs/internals/keeper.md} describes them.
 */
@NullMarked
package io.stowage.client.keeper.internal;

import org.jspecify.annotations.NullMarked;
