import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { feedAddress } from '@nexus/cover/design/series-address'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'

const prices = [
  'date,food,currency,price',
  '2024-01-15,beans,NIO,4.10',
  '2024-01-15,rice,NIO,2',
  '2024-02-15,beans,NIO,4.25',
]

describe('nexus source new', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-source-'))
    writeFileSync(path.join(folder, 'prices.csv'), prices.join('\n'))
  })
  after(() => rmSync(folder, { recursive: true, force: true }))
  const describeSource = (...args: string[]) => nexus(['source', 'new', ...args])

  it('asks which field and which rows count, and finds the rest', async () => {
    const file = path.join(folder, 'prices.csv')
    expect((await describeSource(file)).stderr).to.include('price (such as 4.10)')
    expect((await describeSource(file, 'value=price')).stderr).to.include('food=beans')
    const { stdout } = await describeSource(file, 'value=price', 'where=food=beans', '--json')
    expect(JSON.parse(stdout).options).to.deep.equal({ value: 'price', where: 'food=beans', expects: 'currency=NIO' })
    const settings = ['value=price', 'where=food=beans', 'expects=currency=NIO']
    const ran = await nexus(['index', 'run', 'series', 'by=month', ...settings, '--input', file, '--json'])
    expect(JSON.parse(ran.stdout).index.value).to.equal('8.4') // 8.35
  })

  it('offers a field with decimal commas and gaps', async () => {
    const file = path.join(folder, 'prix.csv')
    writeFileSync(file, 'Date;Marché;Prix\n15/01/2008;Niamey;315,1\n15/02/2008;Niamey;NA\n15/03/2008;Niamey;1 311,3\n')
    expect((await describeSource(file)).stderr).to.include('Which field has the number? Prix (such as 315,1)')
  })

  it('asks which field has the time, if it has none of the usual names', async () => {
    const file = path.join(folder, 'kaub.csv')
    writeFileSync(file, 'read_at,level\n2026-07-17T09:43:30Z,55\n')
    expect((await describeSource(file, 'value=level')).stderr).to.include('read_at (such as 2026-07-17T09:43:30Z)')
    const { stdout } = await describeSource(file, 'value=level', 'time=read_at', '--json')
    expect(JSON.parse(stdout).options).to.deep.equal({ value: 'level', time: 'read_at' })
  })

  it('writes down the unit and the paging that JSON says beside its list, and refuses a part of the data', async () => {
    const answer = {
      units: { time: 'iso', flow: 'm³/s' },
      next: null,
      more: false,
      daily: { time: ['2024-01-01'], flow: [5] },
    }
    const file = path.join(folder, 'flow.json')
    writeFileSync(file, JSON.stringify(answer))
    const { stdout } = await describeSource(file, 'value=flow', '--json')
    expect(JSON.parse(stdout).options.expects).to.equal('units.flow=m³/s; next=; more!=true')
    writeFileSync(file, JSON.stringify({ ...answer, next: 'https://data.example/2' }))
    expect((await describeSource(file, 'value=flow')).stderr).to.include('only a part of the data')
  })

  it('fetches an address once, keeps what it gave, and says how operators list it', async () => {
    const body = '{"daily":{"time":["2024-01-01","2024-01-02"],"flow":[593.29,668.88]}}'
    let requests = 0
    const server = createServer((_, response) => {
      requests += 1
      response.end(body)
    })
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    try {
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1/flood.json?days=2`
      const out = path.join(folder, 'flood.json')
      const { stdout } = await describeSource(url, 'value=flow', '--out', out, '--json')
      const { options, listed, last } = JSON.parse(stdout)
      expect([options, last.value, requests]).to.deep.equal([
        { rows: 'daily', value: 'flow', address: url },
        '668.88',
        1,
      ])
      expect(listed.baseUrl).to.equal(new URL('.', url).href)
      expect(readFileSync(out, 'utf8')).to.equal(body)
      expect((await describeSource(url, 'value=flow', '--out', out)).stderr).to.include('exists')
    } finally {
      server.close()
    }
  })

  it('sees codes for missing values, units and weeks', async () => {
    const file = path.join(folder, 'sun.csv')
    const table = 'YEAR,MO,DY,SUN\n2025,1,1,5.2\n2025,1,2,-999\n'
    writeFileSync(file, `The value for missing source data is: -999\nSUN  Sun (MJ/m^2/day)\n-END HEADER-\n${table}`)
    const { options, understood } = JSON.parse((await describeSource(file, 'value=SUN', '--json')).stdout)
    expect(options).to.deep.equal({ value: 'SUN', missing: '-999', sourceUnit: 'MJ/m²/day' })
    expect(understood).to.equal('SUN in MJ/m²/day, 2 values, 1 missing')
    writeFileSync(file, table)
    expect((await describeSource(file, 'value=SUN')).stderr).to.include('missing=-999')
    writeFileSync(file, 'Data,Period,Value\ncholera,2020W1,12\n')
    expect((await describeSource(file, 'value=Value')).stdout).to.include('2019-12-30  12')
  })

  it('gives an address for any window, and tries it as an operator', async () => {
    const asked: string[] = []
    const server = createServer((request, response) => {
      asked.push(request.url ?? '')
      const query = new URL(request.url ?? '', 'http://localhost').searchParams
      const wind = query.has('start_date') && query.has('drifts') ? 9 : 4
      response.end(JSON.stringify({ utc_offset_seconds: 0, daily: { time: ['2024-01-01'], wind: [wind] } }))
    })
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    try {
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1/archive?latitude=1`
      const out = (name: string) => ['value=wind', '--out', path.join(folder, name)]
      const { options, tried } = JSON.parse((await describeSource(url, ...out('a.json'), '--json')).stdout)
      expect(options.address).to.equal(`${url}&start_date={first}&end_date={last}`)
      expect(tried).to.deep.equal({ from: '2024-01-01', to: '2024-01-01', problem: null })
      expect(asked[1]).to.include('&start_date=2024-01-01&end_date=2024-01-')
      expect((await describeSource(`${url}&drifts`, ...out('b.json'))).stdout).to.include(
        'operators cannot use this address. Tried for 2024-01-01 to 2024-01-01: it gives 9 for 2024-01-01',
      )
    } finally {
      server.close()
    }
  })

  it('finds the days in an address, and keeps a key out of it', () => {
    const addressOf = (query: string) =>
      feedAddress(`https://data.example/q?${query}`, new Uint8Array()).address.split('?')[1]
    expect(addressOf('end=20241231&start=20130101&lat=1.20240101')).to.equal(
      'end={last-compact}&start={first-compact}&lat=1.20240101',
    )
    expect(addressOf('period=ge2024-01-01&period=lt2024-02-01')).to.equal('period=ge{first}&period=lt{end}')
    expect(addressOf('time=2024-01-01%2F2024-01-31&apikey=abc')).to.equal('time={first}%2F{last}')
    expect(addressOf('since=2024-01-01')).to.equal('since=2024-01-01')
  })
})
