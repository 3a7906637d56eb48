/** Tests of Stowage on an emulated AArch64 machine. */
@NullMarked
package io.stowage.system.aarch64;

import org.jspecify.annotations.NullMarked;
