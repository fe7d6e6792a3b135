import { countPeople, readTraits, type Traits } from '@nexus/payments/accounts/report/people'
import { expect } from 'chai'

describe("the groups of a donor's report (INV-PAY-42)", () => {
  function count(header: string, groups: Record<string, number>) {
    const rows = Object.entries(groups).flatMap(([cells, length]) => Array.from({ length }, () => cells))
    const traits = new Map<string, Traits>()
    const list = [header, ...rows.map((cells, n) => `00${n};${cells}`), `unpaid;${rows[0]}`].join('\n')
    readTraits(Buffer.from(list), '2026-06-01T00:00:00Z', traits)
    return countPeople(new Set(rows.map((_, n) => `${n}`)), traits).map(({ groups: shown, hidden }) => ({
      ...Object.fromEntries(shown.map(({ name, people }) => [name, people])),
      hidden,
    }))
  }

  it('hide a small one, and enough others that the total does not give it away', () => {
    const groups = {
      'Garsen;F;1991-06-02': 20,
      'garsen ;Male;1991-06-01': 10,
      'Hola;female;1950': 12,
      'Witu;M;1950': 2,
    }
    expect(count('Member ID;Village;Gender;Date of birth', groups)).to.deep.equal([
      { Garsen: 30, hidden: 14 },
      { female: 32, male: 12, hidden: 0 },
      { '18 to 34': 20, '35 to 59': 10, '60 or over': 14, hidden: 0 },
    ])
  })

  it('guess nothing, and read M as mujer beside H', () => {
    expect(count('Cédula;Sexo;Edad', { 'M;17': 11, 'H;': 10, '2;999': 12 })).to.deep.equal([
      { 'not stated': 33, hidden: 0 },
      { female: 11, male: 10, 'not stated': 12, hidden: 0 },
      { 'under 18': 11, 'not stated': 22, hidden: 0 },
    ])
  })
})
