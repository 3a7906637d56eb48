package io.stowage.testkit;

import io.stowage.client.keeper.Extent;
import java.util.SplittableRandom;

/** The incidents of a {@link FaultRun} for a store that uses {@link TestStowage#transport}. Other stores skip them. */
record DaemonFaults(FaultRun<?> run, TestStowage stowage, CheckedStore<?> store, SplittableRandom random) {
    /** Tests the storage alone. From then on, power cuts tear the daemons' writes, and requests are repeated. */
    void begin() {
        final KitTransport transport = stowage.cluster().transport;
        final DaemonProcess.Program program = transport.program();
        if (program == null) {
            return;
        }
        try (StorageTrial trial = new StorageTrial(program, run.writtenExtent().kind(), random.split())) {
            run.begin("a write to one storage, with a power cut");
            trial.tearWrites();
            run.begin("damage to one storage");
            trial.flipBit();
        }
        transport.beginFaults(random.split());
    }

    /** Damages a replica during a power cut, so that no cache has the right data. */
    void damageReplica() {
        if (stowage.cluster().transport.program() == null) {
            return;
        }
        run.begin("the reads of an extent with a damaged replica");
        final long id = run.writtenExtent().id();
        final byte[] data = new byte[ClusterContract.sizeOf(store.extent(id).kind())];
        random.nextBytes(data);
        store.overwrite(id, bytes -> System.arraycopy(data, 0, bytes, 0, data.length));
        // A storage may move the data from its journal when it starts.
        run.powerCycle();
        run.settle();
        final Extent extent = store.extent(id);
        if (extent.kind().needed() > 1 || extent.kind().segments() == 1) {
            return;
        }
        final TestDisk disk = stowage.disk(run.any(extent.currentChunks()));
        store.cutPower();
        BitFlips.flip(stowage.cluster().drive, disk.directory(), data, data.length / 2);
        stowage.onTick(run::onTick);
        store.open(Rule.DURABLE_SAVE);
        // The replicas take turns.
        for (int reads = 0; reads < 2 * extent.kind().segments(); reads++) {
            Rule.DETECT_DAMAGE.explain("A bit was flipped on " + disk, () -> store.readDamaged(id));
        }
        // No read may have reached that replica.
        store.overwrite(id, random::nextBytes);
        run.verifyAll();
    }
}
