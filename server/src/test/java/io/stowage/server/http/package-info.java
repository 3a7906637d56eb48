@NullMarked
package io.stowage.server.http;

import org.jspecify.annotations.NullMarked;
