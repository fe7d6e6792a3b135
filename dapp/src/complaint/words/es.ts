import type { ComplaintMessages } from './en.ts'

export const es: ComplaintMessages = {
  'new.title': 'Reclamar por un pago',
  'new.ask-first':
    'Pregunte primero: el dinero fue a la cuenta que tiene el seguro. ¿Lo tiene por usted su cooperativa u otra persona? Muéstrele el pago.',
  'new.see-payout': 'El pago',
  'new.about':
    'Deciden tres árbitros que no tienen nada que ver con usted ni con la aseguradora. La aseguradora no puede impedirlo.',
  'new.cover': 'Número de su seguro',
  'new.what': '¿Qué está mal?',
  'why.not-arrived': 'El dinero no llegó',
  'why.too-little': 'Fue muy poco',
  'why.nothing': 'No se pagó nada, y me correspondía',
  'why.other': 'Otra cosa',
  'new.amount': '¿Cuánto debería recibir todavía? ({symbol}, {most} como máximo)',
  'new.words': '¿Qué pasó? Escríbalo con sus propias palabras.',
  'new.words-hint': 'Por ejemplo: qué vio, qué día y a quién preguntó. No escriba nunca una contraseña ni un PIN.',
  'new.next': 'Continuar',

  'draft.title': 'Su reclamación está escrita, pero aún no presentada',
  'draft.change': 'Cambiar',
  'draft.helper': 'Que otra persona la presente por usted',
  'draft.helper-text':
    'Envíe el enlace a su cooperativa, a una oficina de ayuda o a alguien de confianza. Esa persona lo abre y presenta la reclamación por usted. Guarde el enlace: también le muestra cómo sigue su reclamación.',
  'draft.private': 'Quien tiene el enlace puede leer lo que usted escribió. Nadie más puede.',
  'draft.message':
    'Por favor, presente esta reclamación por mí. Me corresponden {amount} del seguro {cover}. El enlace tiene todo lo necesario:',
  'draft.subject': 'Por favor, presente una reclamación por mí',
  'draft.send': 'Enviar el enlace',
  'draft.file': 'Presentarla, por usted o por otra persona',
  'draft.deposit':
    'Usted paga un depósito de {amount}. El depósito se devuelve, salvo que los árbitros rechacen la reclamación. Otras reclamaciones en tres meses cuestan más.',
  'draft.to': '¿Quién recibe el dinero si los árbitros están de acuerdo?',
  'draft.to-holder': 'La cuenta que tiene el seguro',
  'draft.to-other': 'Otra cuenta',
  'draft.to-list': 'Muchas familias comparten este seguro. Escriba la cuenta de la que reclama.',
  'draft.account': 'Cuenta (0x y 40 caracteres)',
  'draft.command': 'Este navegador no tiene billetera. Abra el enlace en uno que la tenga, o use esta orden:',
  'draft.no-seller':
    'Esta página no sabe quién vendió el seguro. Hace falta la orden nexus grievance open, con --respondent.',
  'draft.same-party': 'Quien vendió el seguro no puede presentar esta reclamación. Elija otra cuenta en su billetera.',
  'draft.poor': 'Esta cuenta tiene muy pocos {symbol} para el depósito de {amount}. No se envió nada.',
  'draft.others': 'Reclamaciones sobre este seguro',

  'send.mail': 'Escribir a {address}',
  'send.copy': 'Copiar mensaje',

  'none.title': 'Reclamar',
  'none.text': 'Envíe este mensaje a quien le vendió el seguro:',
  'none.message': 'No recibí un pago que me corresponde: seguro {cover}.',

  'case.title': 'Reclamación {id}',
  'case.answering': 'Espera una respuesta',
  'case.answering-text':
    'La otra parte puede responder hasta esta fecha: {time}. Si no lo hace, deciden igualmente árbitros independientes.',
  'case.mediating': 'La otra parte ha respondido',
  'case.mediating-text':
    'Las dos partes todavía pueden acordar una suma hasta esta fecha: {time}. Si no, deciden árbitros independientes.',
  'case.drawing': 'Los árbitros se eligen por sorteo',
  'case.drawing-text': 'A más tardar en esta fecha: {time}.',
  'case.hearing': 'Los árbitros deciden',
  'case.hearing-text': 'Tienen hasta esta fecha: {time}.',
  'case.appealable': 'Los árbitros han decidido: {ruling}',
  'case.appealable-text': 'Cualquiera puede apelar hasta esta fecha: {time}. Si nadie lo hace, es definitivo.',
  'case.waits': 'Ya se puede dar el paso siguiente',
  'case.waits-text': 'Cualquiera puede darlo.',
  'case.unopposed-text':
    'Nadie apeló. Cualquiera puede hacer definitiva la decisión, para que se pueda enviar el dinero.',
  'case.withdrawn': 'La reclamación fue retirada',
  'case.settled': 'Las dos partes acordaron {amount}',
  'case.dismissed': 'Los árbitros rechazaron la reclamación',
  'case.upheld': 'Los árbitros dieron la razón: {ruling}',
  'case.unheard': 'Nadie decidió, porque participaron muy pocos árbitros',
  'case.unheard-text': 'El depósito se devuelve, y usted puede reclamar de nuevo.',
  'case.over': 'Es definitivo.',
  'ruling.rejected': 'la reclamación se rechaza',
  'ruling.money': '{amount} para quien reclamó',
  'ruling.no-money': 'la reclamación es correcta, pero sin dinero',
  'ruling.orders': 'y otras medidas: {orders}',
  'remedy.suspension': 'suspensión',
  'remedy.delisting': 'baja del registro',
  'remedy.correction': 'corrección de los datos',
  'remedy.apology': 'disculpa',

  'money.waits':
    '{amount}, con los depósitos devueltos, están listos y aún no se enviaron. Cualquiera puede hacer que se envíen a quien reclamó.',
  'money.missing': 'Para {amount} más, el fondo común no tiene dinero ahora. Inténtelo más tarde.',
  'money.sent': 'El dinero se envió a la cuenta de quien reclamó.',
  'money.expired': 'No se envió todo: el fondo común no tuvo el dinero a tiempo.',

  'case.asks': 'Pide',
  'case.against': 'Contra',
  'case.about': 'Sobre',
  'case.about-cover': 'el seguro {cover}',
  'case.words': 'Lo que escribió la persona',
  'case.answer': 'Lo que respondió la otra parte',
  'case.genuine': 'Son exactamente las palabras que se presentaron.',
  'case.not-genuine': 'Las palabras de este enlace no son las que se presentaron. Pida el enlace correcto.',
  'case.no-words':
    'Las palabras no son públicas. Quien presentó la reclamación tiene un enlace que las muestra, también a los árbitros.',
  'case.history': 'Qué pasó',

  'yours.title': '¿Es su reclamación?',
  'yours.answering': 'Ahora no tiene que hacer nada. Vuelva después de esta fecha: {time}.',
  'yours.mediating':
    'Si la otra parte le ofrece una suma, puede aceptarla. Pregunte a quien presentó la reclamación por usted: firman las dos partes.',
  'yours.wait': 'Ahora no tiene que hacer nada. Guarde el enlace y muéstrelo a los árbitros si lo piden.',
  'yours.appeal':
    '¿Cree que la decisión está mal? Pida a quien presentó la reclamación por usted que apele antes de esta fecha: {time}. Entonces deciden otros cinco árbitros, de forma definitiva. Cuesta un depósito de {amount}, que se devuelve si le dan más.',
  'yours.waits': 'Envíe esta página a quien presentó la reclamación por usted y pídale que lo haga.',
  'appeal.open': 'Apelar',
  'appeal.text':
    'Otros cinco árbitros deciden de forma definitiva. Su billetera paga un depósito de {amount}, que se devuelve si deciden mejor para usted.',
  'answer.title': '¿La reclamación es contra usted?',
  'answer.text':
    'Responda antes de esta fecha: {time}. Si no, queda constancia de su silencio y los árbitros deciden sin usted.',
  'answer.open': 'Responder',
  'answer.words':
    'Su respuesta. La cadena guarda solo su huella: envíe después el enlace de esta página a los árbitros.',
  'answer.other': 'Solo {account} puede responder. Elija esta cuenta en su billetera.',
  'arbiter.title': '¿Es usted uno de los árbitros?',
  'arbiter.text':
    'Cada árbitro decide solo: nadie ve una decisión hasta que todos han decidido o se acaba el plazo. Después, usted abre la suya aquí.',
  'arbiter.decide': 'Decidir',
  'arbiter.right': '¿Es justa la queja?',
  'arbiter.no': 'No',
  'arbiter.yes': 'Sí, y la persona recibe {amount}',
  'arbiter.orders': 'Lo que la persona también pide',
  'arbiter.reasons': 'Sus razones. La cadena de bloques solo guarda su huella: guarde usted el texto.',
  'arbiter.keep':
    'Este navegador guarda su decisión hasta que la abra. Vuelva con el mismo navegador o guarde una copia: quien no la abre a tiempo paga una multa.',
  'arbiter.copy': 'Guardar una copia',
  'arbiter.decided': 'Su decisión está sellada. Ábrala aquí cuando todos hayan decidido.',
  'arbiter.open': 'Abrir su decisión',
  'arbiter.open-text': 'El tiempo para decidir acabó. Su decisión solo cuenta si la abre antes del {time}.',
  'arbiter.opened': 'Su decisión está abierta y cuenta.',
  'arbiter.leave': 'Dejar esta queja',
  'arbiter.leave-text': 'Si conoce a una de las partes, déjela. Su lugar queda vacío. No pierde nada y no recibe pago.',
  'arbiter.left': 'Ha dejado esta queja.',
  'arbiter.other':
    'Esta cuenta no es árbitro de esta queja o ya decidió. No se envió nada. Elija otra cuenta en su billetera.',
  'arbiter.no-copy':
    'Este navegador no tiene su decisión. No se envió nada. Use el navegador en el que decidió o la copia guardada con el comando nexus grievance reveal.',

  'event.CaseOpened': 'Se presentó la reclamación',
  'event.CaseAnswered': 'La otra parte respondió',
  'event.ExhibitFiled': 'Se añadió una prueba',
  'event.PanelDrawn': 'Se eligieron árbitros por sorteo',
  'event.PanelRuled': 'Los árbitros decidieron',
  'event.CaseAppealed': 'Alguien apeló',
  'event.CaseSettled': 'Las dos partes llegaron a un acuerdo',
  'event.CaseClosed': 'Se cerró la reclamación',
  'event.Apologised': 'La otra parte se disculpó',
}
