package io.stowage.client.keeper.internal.writes;

import io.stowage.client.keeper.BlockCopier;

/** A copier that can repeat a part of a block, in multiples of 4 KiB. A small write then costs it no whole block. */
public interface RangeCopier extends BlockCopier {}
