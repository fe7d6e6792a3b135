#include "nexus_reading.h"

#include <string.h>

#include <psa/crypto.h>

enum { RECORD_BYTES = 88, MAX_DECIMALS = 9 };
#define MAX_AT ((UINT64_C(1) << 40) - 1)

/* Order of P-256, big-endian. */
static const uint8_t ORDER[32] = {0xff, 0xff, 0xff, 0xff, 0x00, 0x00, 0x00, 0x00, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
                                  0xbc, 0xe6, 0xfa, 0xad, 0xa7, 0x17, 0x9e, 0x84, 0xf3, 0xb9, 0xca, 0xc2, 0xfc, 0x63, 0x25, 0x51};

static void put(uint8_t *to, uint64_t number, int bytes) {
  for (int i = bytes - 1; i >= 0; i--, number >>= 8) to[i] = (uint8_t)number;
}

int nexus_add(nexus_chain *chain, uint64_t at, uint8_t metric, int64_t value, uint8_t decimals,
              uint8_t body[NEXUS_BODY_BYTES]) {
  uint8_t record[RECORD_BYTES];
  size_t length;
  uint64_t never_back = at < chain->at ? chain->at : at; /* the clock may have been set back */
  /* what a receiver refuses must never get into the chain: all later readings would be refused with it */
  int never_negative = metric == NEXUS_RAIN || metric == NEXUS_DOWN || metric == NEXUS_ENERGY || metric == NEXUS_VOLUME;
  int bad_state = metric == NEXUS_RUNNING && (decimals != 0 || (value != 0 && value != 1));
  if (metric < NEXUS_RAIN || metric > NEXUS_RUNNING || never_back > MAX_AT || chain->sequence == UINT32_MAX ||
      (value != NEXUS_NO_VALUE && (decimals > MAX_DECIMALS || (never_negative && value < 0) || bad_state)))
    return NEXUS_BAD_READING;
  put(body, chain->sequence + 1, 4);
  put(body + 4, never_back, 5);
  body[9] = metric;
  body[10] = metric; /* each metric has one unit, with the same code */
  body[11] = value == NEXUS_NO_VALUE ? 0 : decimals;
  put(body + 12, (uint64_t)value, 8);
  memcpy(record, "NXR1", 4);
  memcpy(record + 4, chain->device, 32);
  memcpy(record + 36, chain->hash, 32);
  memcpy(record + 68, body, NEXUS_BODY_BYTES);
  psa_status_t status = psa_crypto_init();
  if (status == PSA_SUCCESS)
    status = psa_hash_compute(PSA_ALG_SHA_256, record, sizeof record, record, 32, &length);
  if (status != PSA_SUCCESS) return (int)status;
  memcpy(chain->hash, record, 32);
  chain->sequence += 1;
  chain->at = never_back;
  return 0;
}

void nexus_continue(nexus_chain *chain, uint32_t sequence, const uint8_t hash[32], uint64_t at) {
  chain->sequence = sequence;
  memcpy(chain->hash, hash, 32);
  chain->at = at;
}

int nexus_sign(const nexus_chain *chain, const uint8_t key[32], int (*random)(void *, unsigned char *, size_t),
               void *random_state, uint8_t signature[NEXUS_SIGNATURE_BYTES]) {
  const psa_algorithm_t algorithm = PSA_ALG_DETERMINISTIC_ECDSA(PSA_ALG_SHA_256);
  psa_key_attributes_t attributes = PSA_KEY_ATTRIBUTES_INIT;
  psa_key_id_t id = 0;
  size_t length;
  (void)random;
  (void)random_state;
  psa_set_key_type(&attributes, PSA_KEY_TYPE_ECC_KEY_PAIR(PSA_ECC_FAMILY_SECP_R1));
  psa_set_key_bits(&attributes, 256);
  psa_set_key_usage_flags(&attributes, PSA_KEY_USAGE_SIGN_HASH);
  psa_set_key_algorithm(&attributes, algorithm);
  psa_status_t status = psa_crypto_init();
  if (status == PSA_SUCCESS) status = psa_import_key(&attributes, key, 32, &id);
  if (status == PSA_SUCCESS)
    status = psa_sign_hash(id, algorithm, chain->hash, 32, signature, NEXUS_SIGNATURE_BYTES, &length);
  psa_destroy_key(id);
  if (status != PSA_SUCCESS) return (int)status;

  /* of s and n - s, contracts accept the lower one */
  uint8_t other[32];
  int borrow = 0;
  for (int i = 31; i >= 0; i--) {
    int difference = ORDER[i] - signature[32 + i] - borrow;
    borrow = difference < 0;
    other[i] = (uint8_t)difference;
  }
  if (memcmp(other, signature + 32, 32) < 0) memcpy(signature + 32, other, 32);
  return 0;
}
