// Passes a form's requests to the officer's own wallet (EIP-1193), and posts what the wallet answers.

/** The server fills in its setting `practiceWallet`. */
const PRACTICE_WALLET = null

function connectPracticeWallet({ signer }) {
  if (!confirm(`Practice wallet: sign as ${signer}?`)) throw new Error('Nothing was signed.')
  return {
    async request(request) {
      const response = await fetch(PRACTICE_WALLET, { method: 'POST', body: JSON.stringify(request) })
      if (!response.ok) throw new Error(await response.text())
      return response.text()
    },
  }
}

async function connectOwnWallet({ signer, chainId }) {
  const wallet = window.ethereum
  if (!wallet) throw new Error('This browser has no wallet. Install one, or use "With a Safe or another device".')
  const accounts = await wallet.request({ method: 'eth_requestAccounts' })
  if (!accounts.some(account => account.toLowerCase() === signer.toLowerCase()))
    throw new Error(`Choose the account ${signer} in your wallet.`)
  if (Number(await wallet.request({ method: 'eth_chainId' })) !== Number(chainId))
    await wallet.request({ method: 'wallet_switchEthereumChain', params: [{ chainId }] })
  return wallet
}

for (const button of document.querySelectorAll('button[data-requests]')) {
  const status = button.form.querySelector('[role=status]')
  /** Kept between clicks, so that a declined request does not undo the earlier ones. */
  const answers = []
  let job

  async function askWallet() {
    if (!job) {
      const response = await fetch(button.dataset.requests)
      if (!response.ok) throw new Error('This page is out of date: reload it.')
      job = await response.json()
    }
    const wallet = PRACTICE_WALLET ? connectPracticeWallet(job) : await connectOwnWallet(job)
    const { requests } = job
    for (const request of requests.slice(answers.length)) {
      status.textContent = `Confirm in your wallet: ${answers.length + 1} of ${requests.length}.`
      answers.push(await wallet.request(request))
    }
    button.form.elements.signatures.value = answers.join(' ')
    button.form.submit()
  }

  button.addEventListener('click', () => {
    if (!button.form.reportValidity()) return
    button.disabled = true
    askWallet().catch(error => {
      status.textContent = error.message
      button.disabled = false
    })
  })
}
