import type { PasskeyMessages } from './en.ts'

export const sw: PasskeyMessages = {
  'key.continue': 'Endelea kwa alama ya kidole changu',
  'key.show': 'Zione kwa akaunti yangu ya alama ya kidole',
  'key.refused': 'Simu yako haikuthibitisha, kwa hiyo hakuna kilichofanyika. Jaribu tena.',
  'key.failed': 'Simu hii haikuweza kutumia passkey:',
  'key.needs-wallet': 'Hatua hii inahitaji pochi. Akaunti ya alama ya kidole haiwezi kuifanya.',
  'key.not-owner': 'Simu hii haiwezi kutumia akaunti sasa. Fungua “Akaunti yangu” uone la kufanya.',
  'key.not-accepted': 'Blockchain haikubali hili sasa, kwa hiyo hakuna kilicholipwa.',

  'start.text':
    'Simu yako huhifadhi ufunguo wa akaunti yako. Unathibitisha kwa alama ya kidole, uso au PIN. Huhitaji programu wala nenosiri.',
  'start.make': 'Fungua akaunti yangu',
  'start.find': 'Nina akaunti: thibitisha mara mbili',

  'order.waits': 'Imethibitishwa. Tunasubiri blockchain.',
  'order.no-payer': 'Umethibitisha, lakini bado hakuna anayelipa ada ya mtandao. Ukurasa huu unaendelea kuuliza.',
  'order.other-way': 'Mwache mtu mwingine alipe ada',
  'order.link':
    'Yeyote mwenye pochi anaweza kuituma kwa kiungo hiki, na hawezi kuibadilisha. Isipotumwa kufikia {time}, hakuna kitakacholipwa na unaweza kuanza upya.',
  'order.own-wallet': 'Nina pochi',
  'order.over':
    'Hili halikufanyika, na hakuna kilicholipwa. Muda wake umeisha, au akaunti yako ilifanya jambo jingine kwanza.',
  'order.again': 'Anza upya',

  'carry.title': 'Mlipie mtu ada ya mtandao',
  'carry.text': 'Mwenye akaunti hii anakuomba utume ombi kwenye blockchain. Unalipa ada ya mtandao tu.',
  'carry.done': 'Imefanyika. Asante.',

  'me.title': 'Akaunti yangu',
  'me.none': 'Akaunti za alama ya kidole hazipatikani hapa',
  'me.bad-link': 'Sehemu ya kiungo hiki haipo. Kiombe tena.',
  'me.receive': 'Ili kupokea pesa au bima, wape watu namba ya akaunti yako:',
  'me.copy': 'Nakili namba',
  'me.covers': 'Bima zangu',
  'me.leave': 'Tumia akaunti nyingine',
  'me.leave-text': 'Ukurasa huu utasahau akaunti. Passkey inabaki kwenye simu yako, na itaifungua tena.',
  'me.forget': 'Toka',

  'pay.title': 'Tuma pesa',
  'pay.amount': 'Kiasi',
  'pay.to': 'Kwa akaunti',
  'pay.bad-amount': 'Andika kiasi kisichozidi {balance}.',
  'pay.bad-account': 'Namba hii ya akaunti si sahihi. Inakili tena: inaanza na 0x na ina herufi 42.',
  'pay.check': 'Unatuma {amount} kwa {to}. Hakuna anayeweza kutengua hili.',
  'pay.done': '{amount} zimefika kwa {to}.',

  'trust.title': 'Ukipoteza simu yako',
  'trust.nobody': 'Bila watu unaowaamini, hakuna anayeweza kukurudishia akaunti hii.',
  'trust.rule':
    'Watu {threshold} kati ya hawa {count} wanaweza kuhamisha akaunti yako kwa simu mpya. Una {delay} za kuzuia hilo.',
  'trust.link': 'Mtumie kila mmoja kiungo hiki sasa. Utakihitaji kwenye simu mpya.',
  'trust.choose': 'Chagua watu ninaowaamini',
  'trust.accounts': 'Namba za akaunti zao, moja kwa kila mstari. Watu watatu ni chaguo zuri.',
  'trust.threshold': 'Wangapi lazima wakubali',
  'trust.delay': 'Muda wako wa kuwazuia',
  'trust.bad-account': '“{text}” si namba ya akaunti ya mtu mwingine.',
  'trust.too-many': 'Taja watu wasiozidi saba, kila mmoja mara moja tu.',
  'trust.check':
    'Watu {threshold} kati ya hawa {count} kwa pamoja wanaweza kuchukua akaunti yako na pesa zake, usipowazuia ndani ya {delay}. Taja tu watu unaowajua vizuri.',
  'trust.done': 'Chaguo lako limehifadhiwa.',

  'stop.title': 'Akaunti yako inahamishwa kwa simu nyingine',
  'stop.look': 'Zuia',
  'stop.text':
    'Watu unaowaamini wamekubali. Kuanzia {time}, simu hiyo nyingine inaweza kuchukua akaunti yako na pesa zake. Ikiwa simu hiyo si yako, zuia sasa.',
  'stop.done': 'Imezuiwa. Zungumza na watu unaowaamini, au chagua wengine.',

  'lost.title': 'Nimepoteza simu yangu',
  'lost.text':
    'Huenda simu yako mpya tayari ina passkey yako: jaribu hilo kwanza. Vinginevyo watu unaowaamini wanaweza kukurudishia akaunti yako. Wana kiungo chenye namba yake.',
  'lost.account': 'Namba ya akaunti yako',
  'lost.make': 'Omba akaunti yangu',
  'lost.nobody': 'Akaunti hii haina watu wanaoaminiwa, kwa hiyo hakuna anayeweza kuihamishia simu hii.',
  'lost.getting': 'Rudishiwa akaunti yako',
  'lost.ask':
    'Simu hii haiwezi kutumia akaunti sasa. Watumie watu unaowaamini kiungo hiki. Kisha wapigie au ukutane nao, uwasomee msimbo huu:',
  'lost.agreed': 'Waliokubali hadi sasa: {count}. Wanaohitajika: {threshold}.',
  'lost.wait': 'Watu wa kutosha wamekubali. Rudi {time} uchukue akaunti yako.',
  'lost.ready': 'Muda wa kusubiri umeisha. Chukua akaunti yako sasa: simu ya zamani haitaweza kuitumia tena.',

  'help.title': 'Msaidie mtu arudishiwe akaunti',
  'help.text': 'Mtu anakuomba uhamishe akaunti hii, pamoja na pesa zake zote, kwa simu mpya:',
  'help.call':
    'Mwizi pia anaweza kutuma kiungo kama hiki. Mpigie mwenye akaunti au ukutane naye, umwombe msimbo ulio kwenye simu mpya. Usiuchukue kamwe kutoka kwa ujumbe.',
  'help.code': 'Msimbo anaokusomea mwenye akaunti',
  'help.other-code':
    'Msimbo huu haulingani na kiungo. Kagua tarakimu. Zikiwa sahihi, kiungo hakitoki kwa mwenye akaunti.',
  'help.not-trusted': 'Mwenye akaunti hakutaja akaunti yako {account} kama mtu anayemwamini.',
  'help.done': 'Umekubali. Asante.',
  'help.undo': 'Ondoa ridhaa yangu',
  'help.undone': 'Ridhaa yako imeondolewa.',
  'help.over': 'Akaunti sasa iko kwenye simu mpya.',
}
