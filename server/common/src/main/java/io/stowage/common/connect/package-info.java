/** Connects the tools to a server or cluster: address parsing, media driver, secrets and sessions. */
@NullMarked
package io.stowage.common.connect;

import org.jspecify.annotations.NullMarked;
