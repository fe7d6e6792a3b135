/* Signs readings as standards/reading.md defines, on boards with Mbed TLS 2.28 or newer, such as the ESP32. */
#ifndef NEXUS_READING_H
#define NEXUS_READING_H

#include <stddef.h>
#include <stdint.h>

enum { NEXUS_BODY_BYTES = 20, NEXUS_SIGNATURE_BYTES = 64 };
enum { NEXUS_RAIN = 1, NEXUS_TEMPERATURE = 2, NEXUS_BATTERY = 3, NEXUS_LEVEL = 4, NEXUS_DOWN = 5 };
/* Of meters. Energy (kWh) and volume (m3) are the meter's register; power is in kW, flow in m3/h; running is 0 or 1, without decimals. */
enum { NEXUS_ENERGY = 6, NEXUS_POWER = 7, NEXUS_VOLUME = 8, NEXUS_FLOW = 9, NEXUS_RUNNING = 10 };

/* For a reading that no receiver would accept: an unknown metric, a negative amount or register, another state than 0 or 1, or more than 9 decimals. */
enum { NEXUS_BAD_READING = 1 };

/* For a sensor that gave no value. It is not the same as 0. */
#define NEXUS_NO_VALUE INT64_MIN

/* The last reading. Keep it in flash. */
typedef struct {
  uint8_t device[32];
  uint8_t hash[32];
  uint32_t sequence;
  uint64_t at;
} nexus_chain;

/* Adds a reading: value 125 with 1 decimal is 12.5. `at` is in unix seconds. `body` is what the device has to send.
 * Returns 0, NEXUS_BAD_READING, or an error of Mbed TLS; then the chain has not changed. */
int nexus_add(nexus_chain *chain, uint64_t at, uint8_t metric, int64_t value, uint8_t decimals,
              uint8_t body[NEXUS_BODY_BYTES]);

/* Goes on after a reading that the gateway has: if the board has forgotten its chain, or has signed a wrong time that the gateway refuses.
 * The gateway's answer has `sequence` and `hash`. Then add again what the gateway lacks. `at` is the time of that reading, or 0. */
void nexus_continue(nexus_chain *chain, uint32_t sequence, const uint8_t hash[32], uint64_t at);

/* Signs all readings so far with a P-256 key of 32 bytes. `random` is not needed any more and can be NULL. Returns 0, or an error of Mbed TLS. */
int nexus_sign(const nexus_chain *chain, const uint8_t key[32], int (*random)(void *, unsigned char *, size_t),
               void *random_state, uint8_t signature[NEXUS_SIGNATURE_BYTES]);

#endif
