/** Whether the table is this manager's newest, and the fencing tokens that derive from its version. */
@NullMarked
package io.stowage.client.keeper.internal.trust;

import org.jspecify.annotations.NullMarked;
