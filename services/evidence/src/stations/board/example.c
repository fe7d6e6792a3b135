/* Signs three readings, and prints them as the gateway takes them: cc example.c nexus_reading.c -lmbedcrypto */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "nexus_reading.h"

static void print_hex(const char *name, const uint8_t *bytes, size_t length) {
  printf("%s 0x", name);
  for (size_t i = 0; i < length; i++) printf("%02x", bytes[i]);
  printf("\n");
}

int main(void) {
  /* On a board, from flash. This is the public example key of RFC 6979, A.2.5. */
  const uint8_t key[32] = {0xc9, 0xaf, 0xa9, 0xd8, 0x45, 0xba, 0x75, 0x16, 0x6b, 0x5c, 0x21, 0x57, 0x67, 0xb1, 0xd6, 0x93,
                           0x4e, 0x50, 0xc3, 0xdb, 0x36, 0xe8, 0x9b, 0x12, 0x7b, 0x8a, 0x62, 0x2b, 0x12, 0x0f, 0x67, 0x21};
  nexus_chain chain = {0};
  memset(chain.device, 0xd1, sizeof chain.device);
  uint8_t body[NEXUS_BODY_BYTES], signature[NEXUS_SIGNATURE_BYTES];
  int error = 0;

  const int64_t values[] = {20, 0, NEXUS_NO_VALUE};
  const uint8_t decimals[] = {2, 0, 0};
  for (int i = 0; i < 3 && error == 0; i++) {
    error = nexus_add(&chain, 1766275200 + 600 * i, NEXUS_RAIN, values[i], decimals[i], body);
    if (error == 0) print_hex("reading", body, sizeof body);
  }
  if (error == 0) error = nexus_sign(&chain, key, NULL, NULL, signature);
  if (error == 0) print_hex("signature", signature, sizeof signature);
  return error == 0 ? 0 : 1;
}
