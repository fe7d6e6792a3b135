import { findingsIn, selectRecent } from '@nexus/edge-bridge/alerts/findings'
import { convertValue } from '@nexus/edge-bridge/intake/convert'
import { readMessage } from '@nexus/edge-bridge/intake/message'
import type { Reading } from '@nexus/evidence/stations/signed/reading'
import { expect } from 'chai'
import { FIRST, hours } from './logger-tables.ts'

describe('A gateway with a faulty device', () => {
  it('refuses a counter whose "isTotal" is misspelt', () => {
    const read = (key: string) => () =>
      readMessage({ at: FIRST, metric: 'rain', value: 30, unit: 'mm', [key]: true }, undefined, 0)
    for (const key of ['istotal', 'is_total']) expect(read(key)).to.throw('write "isTotal"')
    for (const key of ['isTotal', 'heated']) expect(read(key)).not.to.throw()
  })

  it('knows the error codes of 32 bits', () => {
    for (const code of [2 ** 32 - 1, 2 ** 31 - 1, -(2 ** 31)])
      expect(convertValue(code, { metric: 'energy', unit: 'Wh' }).isCode).to.equal(true)
  })

  it('finds a stuck sensor that reports once an hour', () => {
    const kinds = (stuckFrom: number) => {
      const readings = hours(1, 24).map(
        (hour): Reading => ({
          sequence: hour,
          at: hour * 3_600,
          metric: 'temperature',
          unit: 'Cel',
          value: `${Math.min(hour, stuckFrom)}`,
        }),
      )
      return findingsIn('ahero', selectRecent(readings, 24 * 3_600)).map(({ kind }) => kind)
    }
    expect([kinds(13), kinds(14)]).to.deep.equal([['frozen'], []])
  })
})
