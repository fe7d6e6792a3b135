import { html } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { expect } from 'chai'

describe('The HTML shell', () => {
  it('has the lines of released reports, and keeps text as text', () => {
    expect(htmlPage({ title: '</title>', style: 'a>b{}' }, html`<p>${'A & B'}</p>`)).to.equal(`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>&lt;/title&gt;</title>
<style>a>b{}</style>
</head>
<body>
<p>A &amp; B</p>
</body>
</html>
`)
  })
})
