import io.stowage.client.keeper.*;
import io.stowage.testkit.StoreContract;
import java.util.List;

class StoreTest extends StoreContract<Store> {
    protected Store open() throws Exception {
        var session = stowage().session();
        var queues = new DiskQueues(stowage().executor(), session.nanoClock());  // in virtual time
        var store = Store.open(session, stowage().directory(), new Segments(chunk -> stowage().disk(chunk.id()).directory(), queues));
        stowage().onTick(store::poll);
        return store;
    }

    protected long create(Store store) throws Exception { return store.await(store.create()).id(); }
    protected void write(Store store, long id, int offset, byte[] data) throws Exception { store.write(id, offset, data); }
    protected byte[] read(Store store, long id) throws Exception { return store.read(id); }
    protected void delete(Store store, long id) throws Exception { store.await(store.keeper().deleteAsync(id)); }

    protected byte[] readSegments(Store store, Extent extent, List<Chunk> chunks) throws Exception {
        return store.segments().read(chunks.getFirst(), extent, 0, Store.SIZE);
    }
}
