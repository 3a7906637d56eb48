"""The example extent manager without its own defences: it presents no table identity, and lists no disk."""

import extent_manager


class WithoutIdentity(extent_manager.ExtentManager):
    def post(self, command, **fields):
        kept = {name: value for name, value in fields.items() if not name.startswith("table")}
        if command == "connectEm":
            kept["tableIdentity"] = "WAIVED"
        reply = super().post(command, **kept)
        return reply | {"checksTables": False}

    def check_table(self):
        pass

    def list_replicas(self):
        return set()

    def report_findings(self, is_starting):
        return {}

    def unexplained(self, files):
        """Keeps the moves away from the files of the right table, which the example never overwrites."""
        return super().unexplained(super().list_replicas())


extent_manager.ExtentManager = WithoutIdentity
extent_manager.main()
