/** The settings of a session, and the deadlines that follow from them. */
@NullMarked
package io.stowage.client.internal.settings;

import org.jspecify.annotations.NullMarked;
