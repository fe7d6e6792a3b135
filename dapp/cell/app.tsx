import { NexusError } from '@nexus/kit/errors'
import { useEffect, useRef, useState } from 'react'
import { type Cell, CellContext } from './context.ts'
import { useDelivery } from './delivery.ts'
import { PayScreen } from './pay.tsx'
import { PhoneScreen } from './phone.tsx'
import { ReportScreen } from './report.tsx'
import { Sheet } from './sheet.tsx'
import { type Stored, transact } from './storage.ts'
import { firstLanguage, isKey, LANGUAGE_KEY, TEXTS, wordsIn } from './words.ts'

const SCREENS = { pay: PayScreen, report: ReportScreen, phone: PhoneScreen, help: Sheet }
const TABS = ['pay', 'report', 'phone', 'help'] as const

export function App({ first }: { first: Stored }) {
  const [phone, setPhone] = useState(first)
  const [language, setLanguage] = useState(firstLanguage)
  const [tab, setTab] = useState(
    TABS.find(one => location.hash === `#${one}`) ?? (first.books.length > 0 ? 'pay' : 'phone'),
  )
  const [problem, setProblem] = useState('')
  const isBusy = useRef(false)
  const words = wordsIn(language)
  const { say } = words
  const cell: Cell = {
    ...words,
    phone,
    async change(work) {
      const done = await transact(work)
      setPhone(done.phone)
      return done.result
    },
    async attempt(work) {
      if (isBusy.current) return
      isBusy.current = true
      setProblem('')
      try {
        await work()
      } catch (error) {
        const key = error instanceof NexusError ? `no.${error.code}` : ''
        setProblem(isKey(key) ? say(key) : say('failed', { cause: `${error}` }))
      } finally {
        isBusy.current = false
      }
    },
  }
  useDelivery(cell)
  useEffect(() => {
    localStorage.setItem(LANGUAGE_KEY, language)
    document.documentElement.lang = language
    document.documentElement.dir = language === 'ar' ? 'rtl' : 'ltr'
  }, [language])
  const Screen = SCREENS[tab]
  return (
    <CellContext.Provider value={cell}>
      <header>
        <h1>{phone.books[0]?.list.cell ?? 'Nexus Cash'}</h1>
        <select
          aria-label={say('language')}
          value={language}
          onChange={event => setLanguage(event.currentTarget.value)}
        >
          {Object.entries(TEXTS).map(([tag, texts]) => (
            <option key={tag} value={tag}>
              {texts['language.name']}
            </option>
          ))}
        </select>
      </header>
      {problem && <p role="alert">{problem}</p>}
      <main className={tab}>
        <Screen />
      </main>
      <nav>
        {TABS.map(one => (
          <button
            key={one}
            type="button"
            aria-current={one === tab}
            onClick={() => {
              setProblem('')
              setTab(one)
              scrollTo(0, 0)
            }}
          >
            {say(`tab.${one}`)}
          </button>
        ))}
      </nav>
    </CellContext.Provider>
  )
}
