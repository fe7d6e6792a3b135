import { findUrlKey, isLoginParameter } from '@nexus/kit/url-keys'
import { expect } from 'chai'

const API = 'https://api.example'

describe('a key in an address', () => {
  it('is found by the name of its parameter, however short it is', () => {
    for (const name of ['apikey', 'access_key', 'app_id', 'appid', 'x_cg_demo_api_key', 'subscription-key', 'TOKEN'])
      expect(findUrlKey(`${API}/rain?day=1&${name}=abc`), name).to.deep.equal({
        value: 'abc',
        place: `the value of "${name}"`,
        parameter: name,
      })
  })

  it('is found as a password, in other languages, and after a semicolon', () => {
    for (const name of ['pwd', 'pass', 'passkey', 'accesscode', 'auth', 'clave', 'user_password', 'contrase%C3%B1a'])
      expect(findUrlKey(`${API}/p?user=bob&${name}=Winter2026`)?.value, name).to.equal('Winter2026')
    expect(findUrlKey(`${API}/p?day=1;key=abc123`)?.value).to.equal('abc123')
    expect(findUrlKey(`${API}/p;key=abc123`)).to.deep.equal({ value: 'abc123', place: 'the value of "key"' })
    expect(findUrlKey(`${API}/pass/key;day=1?author=ann&bypass=1&passengers=2&parameter_code=60`)).to.equal(undefined)
  })

  it('is not taken for a login where its name can mean a station', () => {
    expect(['pwd', 'auth', 'clave', 'pass'].map(isLoginParameter)).to.deep.equal([true, true, false, false])
  })

  it('is found by its looks, in the query and in the path', () => {
    const madeUp = [
      'MADEUPKEY0123456789abcdef',
      '3f9a1c07be52d48e6a90cc13',
      '123e4567-e89b-42d3-a456-426614174000',
      'CG-xQvTnRbWkLmZpHsDfGjY',
      'qWeRtYuIoPaSdFgHjKlZxCvB',
      'aB3_dE-fGh1_JkLmN-oPq',
      'K7Q2M9XW4TZP81RB',
    ]
    for (const value of madeUp)
      for (const url of [`${API}/rain?c=${value}&day=1`, `${API}/v6/${value}/latest`, `${API}/rain?${value}`]) {
        expect(findUrlKey(url)?.value, url).to.equal(value)
        expect(findUrlKey(url)?.place).not.to.include(value)
      }
  })

  it('is not seen in names, dates, coordinates or placeholders', () => {
    const plain = [
      '/v1/archive?latitude=-1.3712345&longitude=38.0112345&daily=precipitation_sum,temperature_2m_max&start_date={first}',
      '/arcgis/rest/services/DailyExchangeRatesByCountry/FeatureServer/0/query?outFields=*&f=json',
      '/dailyrainfallkenya2027.csv?from=20270109T000000Z&to=2027-01-09T00%3A00%3A00Z&sort_key=date',
      '/service/data/EXR/D.USD.EUR.SP00.A?format=csvdata&sites=01646500&parameters=PRECTOTCORR,T2M_MAX',
      '/owid/covid-19-data/master/public/data/cases_deaths/new_cases_per_million.csv?key=',
    ]
    for (const rest of plain) expect(findUrlKey(`${API}${rest}`), rest).to.equal(undefined)
  })

  it('passes only if that very value is called public', () => {
    const url = `${API}/3f9a1c07be52d48e6a90cc13?api_key=DEMO%20KEY`
    expect(findUrlKey(url, ['3f9a1c07be52d48e6a90cc13'])?.value).to.equal('DEMO%20KEY')
    expect(findUrlKey(url, ['3f9a1c07be52d48e6a90cc13', 'DEMO KEY'])).to.equal(undefined)
  })
})
