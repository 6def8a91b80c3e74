"""The gateway of one node of @NAME@. docs/reference/line-protocol.md in Labrys lists all requests.

Raise Failure only if a request can never take effect, and NotLeader if another node may serve it.
After any other exception, the outcome is unknown. Disable the retries of your driver, unless it
promises to apply each request once.
"""

import sys

from lines import Failure, serve

port, node = sys.argv[1:]


class Handler:
    """Serves one client. A request such as 'bank.read KEY JSON' calls bank_read(key, value)."""

    def get(self, key):
        """Returns the value, or '-' if the key does not exist."""
        raise Failure("get is not implemented in gateway.py")

    def put(self, key, value):
        raise Failure("put is not implemented in gateway.py")

    def cas(self, key, old, new):
        """Returns whether the value was old, and is now new. If old is '-', the key must not exist."""
        raise Failure("cas is not implemented in gateway.py")


serve(port, Handler)
