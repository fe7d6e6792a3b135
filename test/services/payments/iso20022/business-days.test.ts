import { expect } from 'chai'
import {
  businessDays,
  executionDate,
  targetHolidays,
  weekendOf,
} from '../../../../services/payments/src/formats/iso20022/business-days.ts'

describe('the day on which a bank pays', () => {
  const at = (sentAt: string, settings = {}, currency = 'EUR') =>
    executionDate(sentAt, currency, businessDays.parse(settings))

  it('knows the days on which TARGET is closed', () => {
    // Good Friday and Easter Monday, as the European Central Bank lists them.
    const easters = {
      2024: ['03-29', '04-01'],
      2026: ['04-03', '04-06'],
      2027: ['03-26', '03-29'],
      2030: ['04-19', '04-22'],
    }
    for (const [year, days] of Object.entries(easters))
      expect(targetHolidays(Number(year)).slice(4)).to.deep.equal(days.map(day => `${year}-${day}`))
  })

  it('is the next one on which banks are open', () => {
    expect(at('2026-03-02T23:59:00.000Z')).to.equal('2026-03-02')
    expect(at('2026-04-03T08:00:00.000Z')).to.equal('2026-04-07') // over Easter
    expect(at('2026-04-03T08:00:00.000Z', {}, 'KES')).to.equal('2026-04-03')
    expect(at('2026-12-24T08:00:00.000Z', { holidays: ['2026-12-24'] })).to.equal('2026-12-28')
  })

  it('is not on a public holiday of the bank’s country, unless it pays in euros', () => {
    // Madaraka Day and Mashujaa Day
    expect(at('2026-06-01T08:00:00.000Z', { country: 'KE' }, 'KES')).to.equal('2026-06-02')
    expect(at('2026-10-20T08:00:00.000Z', { country: 'KE' }, 'KES')).to.equal('2026-10-21')
    expect(at('2026-12-25T08:00:00.000Z', { country: 'GB' }, 'GBP')).to.equal('2026-12-29') // Boxing Day is a Saturday
    expect(at('2026-10-03T08:00:00.000Z', { country: 'DE' })).to.equal('2026-10-05')
    expect(at('2027-05-17T08:00:00.000Z', { country: 'DE' })).to.equal('2027-05-17') // Whit Monday
    expect(() => businessDays.parse({ country: 'Kenya' })).to.throw('such as KE')
  })

  it('is not on the weekend of the bank’s country', () => {
    const on = (country: string, sentAt: string, currency: string) =>
      at(`${sentAt}T08:00:00.000Z`, { country, weekend: weekendOf(country) }, currency)
    expect(on('JO', '2026-05-08', 'JOD')).to.equal('2026-05-10') // Friday and Saturday
    expect(on('NP', '2026-05-09', 'NPR')).to.equal('2026-05-10') // Saturday only
    expect(on('ET', '2026-05-09', 'ETB')).to.equal('2026-05-11')
    expect(on('JO', '2026-05-10', 'EUR')).to.equal('2026-05-11') // TARGET is closed on Sundays
  })

  it('counts the cut-off time where the bank is', () => {
    const settings = { cutOff: '15:30', timeZone: 'Europe/Berlin' }
    expect(at('2026-03-02T14:29:59.000Z', settings)).to.equal('2026-03-02')
    expect(at('2026-03-02T14:30:00.000Z', settings)).to.equal('2026-03-03')
    expect(at('2026-07-06T13:30:00.000Z', settings)).to.equal('2026-07-07') // summer time
    expect(at('2026-03-02T23:30:00.000Z', { timeZone: 'Europe/Berlin' })).to.equal('2026-03-03')
    expect(() => businessDays.parse({ timeZone: 'Berlin' })).to.throw('Europe/Berlin')
  })
})
