/**
 * Settings, counters and collections that every other package uses, and the access to the API's hidden constructors.
 */
@NullMarked
package io.stowage.client.keeper.internal.basics;

import org.jspecify.annotations.NullMarked;
