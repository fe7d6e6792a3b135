import { createGroupCommit } from '@nexus/runtime/database/group-commit'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'

describe('Work that shares a transaction', () => {
  let store: Store
  beforeEach(() => {
    store = openStore(':memory:', ['CREATE TABLE t (n INTEGER PRIMARY KEY, text TEXT) STRICT'])
  })
  afterEach(() => store.close())
  const insert = (n: number, text = '') => void store.run('INSERT INTO t VALUES (?, ?)', n, text)
  const stored = () => store.all<{ n: number }>('SELECT n FROM t ORDER BY n').map(({ n }) => n)

  it('is answered when all of it is committed, in one transaction', async () => {
    const events: string[] = []
    const commit = createGroupCommit({
      ...store,
      atomically: work => {
        const result = store.atomically(work)
        events.push('committed')
        return result
      },
    })
    await Promise.all([1, 2, 3].map(n => commit(() => insert(n)).then(() => events.push(`answered ${n}`))))
    expect(events).to.deep.equal(['committed', 'answered 1', 'answered 2', 'answered 3'])
  })

  it('fails alone: what it did at once is undone, and others are stored', async () => {
    const commit = createGroupCommit(store)
    const half = () =>
      store.atomically(() => {
        insert(2)
        throw new Error('refused')
      })
    const outcomes = await Promise.allSettled([commit(() => insert(1)), commit(half), commit(() => insert(3))])
    expect(outcomes.map(({ status }) => status)).to.deep.equal(['fulfilled', 'rejected', 'fulfilled'])
    expect(stored()).to.deep.equal([1, 3])
  })

  it('fails together when the disk is full, and works again when it has room', async () => {
    const commit = createGroupCommit(store)
    const { page_count: pages } = store.get<{ page_count: number }>('PRAGMA page_count') ?? { page_count: 0 }
    store.all(`PRAGMA max_page_count = ${pages + 2}`)
    const works = [() => insert(1), () => insert(2, 'x'.repeat(100_000)), () => insert(3)]
    const outcomes = await Promise.allSettled(works.map(work => commit(work)))
    const codes = outcomes.map(outcome => outcome.status === 'rejected' && outcome.reason.code)
    expect(codes).to.deep.equal(['disk-full', 'disk-full', 'disk-full'])
    expect(stored()).to.deep.equal([])
    store.all('PRAGMA max_page_count = 1000')
    await Promise.all(works.map(work => commit(work)))
    expect(stored()).to.deep.equal([1, 2, 3])
  })
})
