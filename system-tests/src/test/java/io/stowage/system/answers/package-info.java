/** Tests that act on what Stowage tells an operator, instead of comparing it with an expected text. */
package io.stowage.system.answers;
