import { createRoot } from 'react-dom/client'
import { Controls } from './controls.tsx'
import { announceWallet, chosenRole } from './wallet.ts'
import './style.css'

// In a frame, another site could trick people into pressing the controls.
if (window.parent === window) {
  const role = chosenRole()
  if (role) announceWallet(role)
  const root = document.createElement('div')
  document.body.prepend(root)
  createRoot(root).render(<Controls role={role} />)
}
