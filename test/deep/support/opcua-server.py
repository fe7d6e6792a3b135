"""An OPC UA server for tests, made with asyncua. It reads lines of JSON, and answers each with one: see opcua-server.ts."""

import asyncio
import json
import logging
import sys
from datetime import datetime, timezone
from pathlib import Path

from asyncua import Server, ua
from asyncua.common.utils import ServiceError
from asyncua.crypto.cert_gen import setup_self_signed_certificate
from asyncua.crypto.permission_rules import User, UserRole
from cryptography.hazmat.primitives.serialization import Encoding
from cryptography.x509.oid import ExtendedKeyUsageOID

logging.disable(logging.CRITICAL)
URI = "urn:test:server"


def time_of(seconds):
    return datetime.fromtimestamp(seconds, timezone.utc)


def data_value(kind, value, status, at):
    code = ua.StatusCode(getattr(ua.StatusCodes, status or "Good"))
    return ua.DataValue(ua.Variant(value, getattr(ua.VariantType, kind)), code, SourceTimestamp=at)


async def main():
    settings = json.loads(sys.stdin.readline())
    folder = Path(settings["folder"])
    rules = {}

    class Users:
        def get_user(self, iserver, username=None, password=None, certificate=None):
            login = rules.get("login")
            return User(role=UserRole.User) if not login or login == [username, password] else None

    async def validate(certificate, _description):
        trusted = rules.get("trusted")
        if trusted is not None and certificate.public_bytes(Encoding.DER).hex() not in trusted:
            raise ServiceError(ua.StatusCodes.BadCertificateUntrusted)

    server = Server(user_manager=Users())
    server.disable_clock()
    await server.init()
    await server.set_application_uri(URI)
    server.set_endpoint(f"opc.tcp://127.0.0.1:{settings['port']}/")
    server.set_security_policy([getattr(ua.SecurityPolicyType, settings["policy"])])
    server.set_certificate_validator(validate)
    key, certificate = folder / "server-key.pem", folder / "server.der"
    await setup_self_signed_certificate(key, certificate, URI, "localhost", [ExtendedKeyUsageOID.SERVER_AUTH], {})
    await server.load_certificate(str(certificate))
    await server.load_private_key(str(key))
    for uri in settings["namespaces"]:
        index = await server.register_namespace(uri)
    history = server.iserver.history_manager.storage
    history.max_history_data_response_size = settings["pageSize"]

    read_history = server.iserver.history_manager.read_history

    async def read_history_if_supported(parameters):
        if rules.get("hasHistory") is False:
            raise ServiceError(ua.StatusCodes.BadServiceUnsupported)
        return await read_history(parameters)

    server.iserver.history_manager.read_history = read_history_if_supported

    nodes = {}
    for name, node in settings["nodes"].items():
        kind = node["type"]
        first = ua.Variant(False if kind == "Boolean" else 0, getattr(ua.VariantType, kind))
        variable = await server.nodes.objects.add_variable(ua.NodeId(name, index), name, first)
        await history.new_historized_node(variable.nodeid, None)
        nodes[name] = variable, kind
        if "unit" in node:
            code, text = node["unit"]
            unit = ua.EUInformation(
                "http://www.opcfoundation.org/UA/units/un/cefact",
                int.from_bytes(code.encode(), "big") if code else -1,
                ua.LocalizedText(text),
            )
            await variable.add_property(ua.NodeId(f"{name}.Unit", index), ua.QualifiedName("EngineeringUnits", 0), unit)

    def now():
        return time_of(rules["now"]) if "now" in rules else datetime.now(timezone.utc)

    async with server:
        started = now()
        server.set_attribute_value_callback(ua.NodeId(2258), lambda *_: data_value("DateTime", now(), None, None))
        server.set_attribute_value_callback(
            ua.NodeId(2257),
            lambda *_: data_value("DateTime", time_of(rules["startedAt"]) if "startedAt" in rules else started, None, None),
        )
        print("ready", flush=True)
        while line := await asyncio.to_thread(sys.stdin.readline):
            change = json.loads(line)
            for name, (value, *status) in change.pop("values", {}).items():
                variable, kind = nodes[name]
                held = kind, value, status and status[0]
                server.set_attribute_value_callback(variable.nodeid, lambda *_, held=held: data_value(*held, now()))
            for name, rows in change.pop("history", {}).items():
                variable, kind = nodes[name]
                for at, value, *status in rows:
                    await history.save_node_value(variable.nodeid, data_value(kind, value, status and status[0], time_of(at)))
            rules.update(change)
            print("done", flush=True)


asyncio.run(main())
