/** Reads certificates, secrets and a chunk's identity from files. */
@NullMarked
package io.stowage.client.internal.files;

import org.jspecify.annotations.NullMarked;
