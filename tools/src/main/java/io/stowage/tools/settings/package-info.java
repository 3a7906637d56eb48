/** The data directory and its configuration files, and how settings become a server's or a member's context. */
@NullMarked
package io.stowage.tools.settings;

import org.jspecify.annotations.NullMarked;
