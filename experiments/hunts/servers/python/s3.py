"""Keeps numbers as objects in a bucket of a server that speaks S3's protocol, without libraries."""

import hashlib
import hmac
import http.client
import re
import time
from dataclasses import dataclass

from adapter import TIMEOUT

BUCKET, REGION = "numbers", "us-east-1"
SIGNED_HEADERS = "host;x-amz-content-sha256;x-amz-date"


@dataclass(frozen=True)
class Store:
    host: str
    port: int
    key_id: str
    secret: str

    def request(self, method: str, path: str, query: str = "", content: bytes = b"") -> str:
        connection = http.client.HTTPConnection(self.host, self.port, timeout=TIMEOUT)
        try:
            connection.request(method, f"{path}?{query}".rstrip("?"), content, self.signed_headers(method, path, query, content))
            response = connection.getresponse()
            text = response.read().decode()
        finally:
            connection.close()
        if response.status != http.HTTPStatus.OK:
            raise OSError(f"status {response.status}: {text}")
        return text

    def signed_headers(self, method: str, path: str, query: str, content: bytes) -> dict[str, str]:
        """Follows AWS Signature Version 4."""
        now, content_hash = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), hashlib.sha256(content).hexdigest()
        headers = dict(zip(SIGNED_HEADERS.split(";"), [f"{self.host}:{self.port}", content_hash, now]))
        header_lines = "".join(f"{name}:{value}\n" for name, value in headers.items())
        canonical = "\n".join([method, path, query, header_lines, SIGNED_HEADERS, content_hash])
        scope = f"{now[:8]}/{REGION}/s3/aws4_request"
        to_sign = "\n".join(["AWS4-HMAC-SHA256", now, scope, hashlib.sha256(canonical.encode()).hexdigest()])
        signature = f"AWS4{self.secret}".encode()
        for part in *scope.split("/"), to_sign:
            signature = hmac.digest(signature, part.encode(), "sha256")
        credential = f"Credential={self.key_id}/{scope}, SignedHeaders={SIGNED_HEADERS}, Signature={signature.hex()}"
        return headers | {"authorization": f"AWS4-HMAC-SHA256 {credential}"}

    def numbers(self) -> list[int]:
        """One page of a listing has up to 1,000 objects."""
        return sorted(map(int, re.findall(r"<Key>(\d+)</Key>", self.request("GET", f"/{BUCKET}", "list-type=2"))))

    def add(self, number: int) -> None:
        self.request("PUT", f"/{BUCKET}/{number}", content=b"present")
