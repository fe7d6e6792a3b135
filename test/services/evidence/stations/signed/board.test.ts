import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'

const folder = 'services/evidence/src/stations/board'

/** Prints what becomes of readings: time, metric, value, decimals. */
const TRIALS = `#include <stdio.h>
#include "nexus_reading.h"
int main(void) {
  const struct { uint64_t at; uint8_t metric; int64_t value; uint8_t decimals; } trials[] = {
    {1, NEXUS_RAIN, -1, 1}, {1, 11, 0, 0}, {1, NEXUS_LEVEL, 1, 10}, {UINT64_C(1) << 40, NEXUS_RAIN, 0, 0}, {1, NEXUS_LEVEL, -1, 1},
    {1, NEXUS_ENERGY, -1, 0}, {1, NEXUS_VOLUME, -1, 0}, {1, NEXUS_RUNNING, 2, 0}, {1, NEXUS_RUNNING, 1, 1},
    {1, NEXUS_POWER, -1, 0}, {1, NEXUS_RUNNING, 1, 0}, {1, NEXUS_RUNNING, NEXUS_NO_VALUE, 0}};
  nexus_chain chain = {0};
  uint8_t body[NEXUS_BODY_BYTES];
  for (int i = 0; i < 12; i++) printf("%d ", nexus_add(&chain, trials[i].at, trials[i].metric, trials[i].value, trials[i].decimals, body));
  printf("%u", (unsigned)chain.sequence);
}`

describe('Signed readings: the code for boards', () => {
  let built: string
  before(function () {
    const hasTools = spawnSync('cc', ['--version']).status === 0 && existsSync('/usr/include/psa/crypto.h')
    if (!hasTools) {
      console.log(
        '      skipped: no C compiler with Mbed TLS; install the Debian packages gcc, libc6-dev and libmbedtls-dev',
      )
      this.skip()
    }
    built = mkdtempSync(path.join(tmpdir(), 'nexus-board-'))
  })
  after(() => built && rmSync(built, { recursive: true, force: true }))

  const run = (source: string) => {
    const program = path.join(built, 'program')
    const flags = ['-std=c99', '-Wall', '-Wextra', '-pedantic', '-Werror', `-I${folder}`]
    execFileSync('cc', [...flags, source, path.join(folder, 'nexus_reading.c'), '-lmbedcrypto', '-o', program])
    return execFileSync(program, { encoding: 'utf8' }).trim()
  }

  it('signs the first vector', () => {
    const lines = run(path.join(folder, 'example.c')).split('\n')
    const { batches } = JSON.parse(readFileSync('standards/vectors/readings.json', 'utf8')) as {
      batches: { readings: { bytes: string }[]; signature: string }[]
    }
    const [first] = batches
    expect(lines).to.deep.equal([
      ...(first?.readings ?? []).map(({ bytes }) => `reading 0x${bytes.slice(-40)}`),
      `signature ${first?.signature}`,
    ])
  })

  it('uses only what Mbed TLS 2.28, 3 and 4 have: the PSA Crypto API', () => {
    const source = readFileSync(path.join(folder, 'nexus_reading.c'), 'utf8')
    expect([...source.matchAll(/#include <(.*)>/g)].map(([, name]) => name)).to.deep.equal(['string.h', 'psa/crypto.h'])
    expect(source).not.to.match(/mbedtls_/i)
  })

  it('never signs what a receiver would refuse', () => {
    const source = path.join(built, 'trials.c')
    writeFileSync(source, TRIALS)
    expect(run(source)).to.equal('1 1 1 1 0 1 1 1 1 0 0 0 4')
  })
})
