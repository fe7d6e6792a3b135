import { createRoot } from 'react-dom/client'
import { App } from './app.tsx'
import { loadPhone } from './storage.ts'
import { firstLanguage, wordsIn } from './words.ts'
import './style.css'

const root = createRoot(document.getElementById('app') ?? document.body)
const { say } = wordsIn(firstLanguage())

if (isSecureContext) {
  // The screen says when this has failed. Without a network, the stored worker goes on.
  navigator.serviceWorker.register('worker.js').catch(console.warn)
  loadPhone().then(
    phone => root.render(<App first={phone} />),
    error => root.render(<p role="alert">{say('failed', { cause: `${error}` })}</p>),
  )
} else root.render(<p role="alert">{say('needs-https')}</p>)
