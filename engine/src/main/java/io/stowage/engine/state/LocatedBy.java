package io.stowage.engine.state;

/** Who gave a node its location. The node table stores the ordinal. */
public enum LocatedBy {
    /** Nobody: a chunk's registration created the node. */
    NOBODY,
    /** Anybody, below feature level 9. The location is protected like an operator's. */
    UNRECORDED,
    /** The node's daemon, which may correct it. */
    DAEMON,
    /** An operator or the service manager. */
    OPERATOR
}
