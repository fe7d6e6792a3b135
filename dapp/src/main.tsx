import './older-browsers.ts' // before everything that uses them
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { config } from 'zod'
import { App } from './app.tsx'
import { openEarly } from './chain/suite.tsx'
import { pageOf } from './pages.ts'
import { routeOf } from './route.ts'
import '../../services/kit/data/style.css'
import './ui/shell.css'
import './ui/components.css'
import './pictures/pictures.css'
import { WordsProvider } from './words/words.tsx'

config({ jitless: true }) // the content policy forbids code made at run time

// A new version was published while this page was open. A page that was just loaded again has another problem.
window.addEventListener('vite:preloadError', () => {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (navigation?.type !== 'reload' && navigator.onLine) window.location.reload()
})

// On a slow network, each thing that waits for another one costs half a second.
openEarly()
pageOf(routeOf(window.location.hash).screen)
  .load()
  .catch(() => {}) // the page tells what failed

const root = document.getElementById('app')
if (!root) throw new Error('index.html has no #app')
createRoot(root).render(
  <StrictMode>
    <WordsProvider>
      <App />
    </WordsProvider>
  </StrictMode>,
)
