/** Tests of session admission, authorisation, secrets and reply queues. */
@NullMarked
package io.stowage.server.session;

import org.jspecify.annotations.NullMarked;
