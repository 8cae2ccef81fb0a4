// number, name, stage, HTTP status, retryable, exit code,
// cause, remedy, English, Chinese
CIRCULA_CODE(1, E_FORMAT, kExecution, 422, false, 4,
             "A record, file or field is malformed or incomplete.",
             "Correct the reported field or line. If the file is damaged, get a new copy from its source.",
             "Invalid format", "格式错误")
CIRCULA_CODE(2, E_TYPE, kExecution, 422, false, 4,
             "The record type or its version is unknown, or is not active on this chain.",
             "Check the record type. Run `circula rules` to compare the chain's rules version with this binary's.",
             "Unknown or inactive record type", "记录类型未知或未启用")
CIRCULA_CODE(3, E_KEY_UNKNOWN, kExecution, 403, false, 5,
             "A signing key is not registered to any organisation.",
             "Sign with a registered key, or register this key with a KEY record.",
             "Unknown key", "密钥未登记")
CIRCULA_CODE(4, E_KEY_REVOKED, kExecution, 403, false, 5,
             "A signing key has been revoked.",
             "Sign with one of the organisation's active keys.",
             "Revoked key", "密钥已吊销")
CIRCULA_CODE(5, E_KEY_EXPIRED, kExecution, 403, false, 5,
             "A signing key is outside its validity period.",
             "Sign with a key that is currently valid.",
             "Key expired or not yet valid", "密钥不在有效期内")
CIRCULA_CODE(6, E_REPLAY, kExecution, 409, false, 4,
             "A record with this id is already in the ledger.",
             "Check its outcome with `circula show ID`. Signing it again creates a new record, which "
             "repeats the action.",
             "Record already executed", "记录已执行")
CIRCULA_CODE(7, E_CONFLICT, kExecution, 409, false, 4,
             "The state has changed since the record or proposal was prepared.",
             "Review the current state, then create the record or proposal again.",
             "Version conflict", "版本冲突")
CIRCULA_CODE(8, E_EXPIRED, kExecution, 410, false, 4,
             "The record or plan has expired.",
             "Create it again with a later expiry, and sign it.",
             "Expired", "已过期")
CIRCULA_CODE(9, E_EARLY, kExecution, 425, true, 6,
             "The record's creation time is more than 5 minutes ahead of ledger time.",
             "Check the client's clock, and resubmit the same record later.",
             "Record dated in the future", "记录时间超前")
CIRCULA_CODE(10, E_TIME, kExecution, 422, false, 4,
             "A date, time or duration is malformed or outside the allowed range.",
             "Correct the reported date, time or duration.",
             "Invalid time", "时间无效")
CIRCULA_CODE(11, E_ROLE, kExecution, 403, false, 5,
             "The organisation or key does not have the role that this action requires.",
             "Use an organisation with the required role, and a key with the required usage.",
             "Wrong role", "角色不符")
CIRCULA_CODE(12, E_POLICY, kExecution, 403, false, 5,
             "A signature required by the rules or by an organisation's approval policy is missing.",
             "Collect the reported signatures in the approval inbox or on a draft, then submit it.",
             "Missing approval", "缺少必要的批准签名")
CIRCULA_CODE(13, E_DELEGATION, kExecution, 403, false, 5,
             "The mandate does not exist, has ended or does not cover the record.",
             "Stay within the mandate, or ask the principal to grant a new one or to sign the record itself.",
             "Invalid delegation", "授权委托无效")
CIRCULA_CODE(14, E_ORG_SUSPENDED, kExecution, 403, false, 5,
             "An organisation involved in the record is suspended.",
             "Contact the exchange or regulator that suspended it.",
             "Organisation suspended", "机构已被暂停")
CIRCULA_CODE(15, E_SCOPE, kExecution, 403, false, 5,
             "The regulator, exchange or registrar has no authority over this organisation or object.",
             "Ask the responsible authority to sign the record.",
             "Outside jurisdiction", "超出管辖范围")
CIRCULA_CODE(16, E_NOT_FOUND, kExecution, 404, false, 3,
             "The specified object does not exist.",
             "Check the name or id. Run `circula context show` to see which chain you are using.",
             "Not found", "对象不存在")
CIRCULA_CODE(17, E_STATE, kExecution, 409, false, 4,
             "The current state of the object, node or chain does not allow this action.",
             "Check the state of an object with `circula show ID`, or of the node with `circula status`.",
             "Not allowed in this state", "当前状态不允许此操作")
CIRCULA_CODE(18, E_FROZEN, kExecution, 423, false, 4,
             "A regulatory order has frozen the title or the money.",
             "Read the regulatory order with `circula show ID`. Only a regulator can lift it.",
             "Frozen", "已被冻结")
CIRCULA_CODE(19, E_DUPLICATE, kExecution, 409, false, 4,
             "The item already exists, or the change has already been made.",
             "Use the existing item, or specify a different value.",
             "Duplicate", "重复")
CIRCULA_CODE(20, E_AMOUNT, kExecution, 422, false, 4,
             "An amount is not allowed here, or is out of range. No amount or sum may exceed "
             "9,000,000,000,000,000 minor units.",
             "Correct the reported amount.",
             "Invalid amount", "金额无效")
CIRCULA_CODE(21, E_CURRENCY, kExecution, 422, false, 4,
             "The currency is not a current ISO 4217 code, or differs from the agreed currency.",
             "Use the ISO 4217 code of the agreed currency, such as CNY.",
             "Wrong currency", "币种不符")
CIRCULA_CODE(22, E_REF, kExecution, 422, false, 4,
             "A field conflicts with another field, or with the object that it refers to.",
             "Compare the reported field with the object that it refers to, and correct it.",
             "Inconsistent reference", "引用不一致")
CIRCULA_CODE(23, E_LIMIT, kExecution, 422, false, 4,
             "A count, length or size is outside the allowed range.",
             "Stay within the reported limit.",
             "Limit exceeded", "超过上限")
CIRCULA_CODE(24, E_PI_FIELD, kExecution, 422, false, 4,
             "A text field appears to contain personal information, or a digest of such information is not salted.",
             "Remove identity card, phone and bank card numbers and email addresses. Salt digests of "
             "personal information.",
             "Unprotected personal information", "个人信息未受保护")
CIRCULA_CODE(25, E_RULE_FAULT, kExecution, 500, false, 4,
             "A bug in the ledger's rules made this record or request fail. Its changes were rolled back.",
             "Report the record's id to the node operator. Signing the same record again will not help.",
             "Rule fault", "账本规则内部错误")
CIRCULA_CODE(30, E_SIZE, kAdmission, 413, false, 4,
             "A record (32 KiB), an envelope (1 MiB, 4,096 records) or another message exceeds its size limit.",
             "Reduce its size to the reported limit.",
             "Too large", "超过大小限制")
CIRCULA_CODE(31, E_SIG, kAdmission, 422, false, 4,
             "A signature does not match the content, the key or the chain.",
             "Get an unaltered copy, or sign it again with the correct key for this chain.",
             "Invalid signature", "签名无效")
CIRCULA_CODE(32, E_CHAIN, kAdmission, 422, false, 4,
             "The envelope, file or node belongs to a different chain.",
             "Compare its chain id with the one shown by `circula context show`.",
             "Wrong chain", "链标识不符")
CIRCULA_CODE(33, E_SUITE, kAdmission, 422, false, 4,
             "The envelope uses an unsupported signature suite.",
             "Use suite 2 if a signature is SM2, and suite 1 otherwise. SM2 requires rules 4.",
             "Unsupported signature suite", "不支持的密码套件")
CIRCULA_CODE(34, E_CANONICAL, kAdmission, 422, false, 4,
             "The envelope or one of its records is not canonically encoded.",
             "Encode each field once, in ascending order. Omit default values and unknown fields.",
             "Non-canonical encoding", "编码不规范")
CIRCULA_CODE(35, E_SIGNERS, kAdmission, 422, false, 4,
             "A declared signer has not signed, or an undeclared key has.",
             "Provide exactly one signature for each declared key.",
             "Signatures do not match the signers", "签名与签署人不一致")
CIRCULA_CODE(101, E_USCC, kExecution, 422, false, 4,
             "The organisation code has the wrong length, an invalid character or the wrong check character.",
             "Use an 18-character unified social credit code (GB 32100), or `lei:` followed by a 20-character LEI.",
             "Invalid organisation code", "机构代码无效")
CIRCULA_CODE(102, E_ORG_EXISTS, kExecution, 409, false, 4,
             "The organisation code is already registered, and codes cannot be reused.",
             "Check the code, or update the existing organisation.",
             "Organisation already registered", "机构已登记")
CIRCULA_CODE(103, E_OPEN_ITEMS, kExecution, 409, false, 4,
             "The organisation still has balances, rights, listings, agreements or deals.",
             "Settle, transfer or end them before the organisation leaves.",
             "Open items", "尚有未结事项")
CIRCULA_CODE(201, E_KEY_REUSED, kExecution, 409, false, 4,
             "The key is already in use or was used before. Keys cannot be reused.",
             "Generate a new key.",
             "Key already used", "密钥已被使用")
CIRCULA_CODE(202, E_POP, kExecution, 422, false, 4,
             "The new key's proof of possession is missing or invalid.",
             "Ask the key's owner for a new proof of possession, for this organisation and chain.",
             "Invalid proof of possession", "密钥持有证明无效")
CIRCULA_CODE(203, E_LAST_KEY, kExecution, 409, false, 4,
             "The organisation would be left without a permanent officer key.",
             "First add an officer key with no expiry.",
             "Officer key required", "须保留管理员密钥")
CIRCULA_CODE(601, E_CORE_DATA, kExecution, 422, false, 4,
             "Core data (grade 6) cannot be registered.",
             "Check the grade, and exclude all core data from the asset or product.",
             "Core data not allowed", "核心数据不得登记")
CIRCULA_CODE(602, E_SOURCE, kExecution, 422, false, 4,
             "A source is missing, is not in force, or may not be used by the applicant.",
             "Specify certified assets that the applicant has the right to use.",
             "Invalid source", "数据来源无效")
CIRCULA_CODE(603, E_DUP_CONTENT, kExecution, 409, false, 4,
             "The content digest is already registered, or other titles cover the same data.",
             "Use the existing asset, or register yours as derived from it. From rules 2, a registrar can "
             "certify another title by giving a reason.",
             "Content already registered", "内容重复登记")
CIRCULA_CODE(604, E_NO_BASIS, kExecution, 422, false, 4,
             "The data contains personal information, and no valid lawful basis covers this use.",
             "Anonymise the data. From rules 3, its holders can instead file a basis with `attest basis`.",
             "No lawful basis", "缺少合法性基础")
CIRCULA_CODE(605, E_RIGHT_SOURCE, kExecution, 422, false, 4,
             "The stated basis does not support this right, or the title does not include it.",
             "Omit the right, or state a basis that supports it.",
             "No basis for the right", "权利依据不足")
CIRCULA_CODE(702, E_IN_USE, kExecution, 409, false, 4,
             "An active listing, contract, appointment or node still depends on the object.",
             "End or replace the reported dependency first.",
             "In use", "正在使用中")
CIRCULA_CODE(801, E_NOTICE, kExecution, 409, true, 6,
             "The public notice period has not started or has not ended.",
             "Publish the notice, then wait until the end date shown by `circula show ID`.",
             "Notice period not complete", "公示期未满")
CIRCULA_CODE(802, E_OBJECTION_OPEN, kExecution, 409, false, 4,
             "The application or title has an unresolved objection.",
             "Wait until the objection is decided or withdrawn.",
             "Open objection", "存在未决异议")
CIRCULA_CODE(803, E_ASSESS_MISSING, kExecution, 422, false, 4,
             "A required compliance assessment, risk assessment or valuation is missing, expired or revoked.",
             "Obtain it from an accredited assessor. A provider can also file its own risk assessment.",
             "Missing assessment", "缺少评估")
CIRCULA_CODE(804, E_RELATED, kExecution, 403, false, 5,
             "The registrar, assessor or other issuer is related to an interested party.",
             "Use an organisation that is independent of the applicants, holders and clients.",
             "Related party", "存在关联关系")
CIRCULA_CODE(805, E_CERT_NO, kExecution, 422, false, 4,
             "A certificate number or registrar code is invalid, or the registrar cannot issue a number.",
             "Check the number. To issue certificates, a registrar needs a valid registrar code and "
             "unused numbers for the year.",
             "Certificate number invalid or unavailable", "凭证编号无效或无法生成")
CIRCULA_CODE(901, E_STANDING, kExecution, 403, false, 5,
             "Applicants and holders cannot object to their own title, and only they can answer an objection.",
             "Check that you are signing as the correct organisation.",
             "No standing", "无权提出或答复异议")
CIRCULA_CODE(1001, E_CRED, kExecution, 403, false, 5,
             "The organisation has no valid credential for this activity.",
             "Ask its regulator to issue one with `attest credential`.",
             "Credential required", "缺少资质")
CIRCULA_CODE(1002, E_EXPORT, kExecution, 422, false, 4,
             "Personal or important data would go abroad without a valid export filing.",
             "Ask the provider to file the export to this recipient with `attest export`.",
             "Export filing required", "缺少数据出境备案")
CIRCULA_CODE(1003, E_ROUTE, kExecution, 422, false, 4,
             "The data, the exporter or this year's number of persons requires a stricter export route.",
             "File the export under the reported route.",
             "Stricter export route required", "出境途径不符合要求")
CIRCULA_CODE(1004, E_ASSESSOR_ROTATION, kExecution, 403, false, 5,
             "The assessor or its affiliates have made too many consecutive yearly risk assessments for this client.",
             "Use an unrelated assessor for this year.",
             "Assessor rotation required", "须轮换评估机构")
CIRCULA_CODE(1101, E_NO_RIGHT, kExecution, 403, false, 4,
             "The organisation does not hold the required right, or the signers hold too small a share.",
             "Find the holders with `circula history`, and ask them to sign.",
             "Right not held", "未持有该权利")
CIRCULA_CODE(1102, E_PPM, kExecution, 422, false, 4,
             "A share is out of range or exceeds the share held, or the shares do not add up.",
             "Correct the shares. The whole is 1,000,000 ppm, and a holder can transfer only its own share.",
             "Invalid shares", "份额不符")
CIRCULA_CODE(1103, E_ENCUMBERED, kExecution, 409, false, 4,
             "The action affects shares that are pledged.",
             "Use only unpledged shares, or ask the lender to release the pledge.",
             "Right encumbered", "权利已设负担")
CIRCULA_CODE(1104, E_GRADE_APPROVAL, kExecution, 403, false, 5,
             "This action on important data (grade 5) requires a regulator's approval.",
             "Add the responsible regulator to the draft's signers, and ask it to sign.",
             "Regulatory approval required", "重要数据须经监管批准")
CIRCULA_CODE(1201, E_SCOPE_EXCEEDS, kExecution, 422, false, 4,
             "The licence does not cover the requested act, purpose, region or delivery mode.",
             "Keep to the terms of the licence, or agree a broader one.",
             "Not covered by the licence", "超出许可范围")
CIRCULA_CODE(1202, E_EXCLUSIVE, kExecution, 409, false, 4,
             "Exclusive terms conflict with another licence, or cannot be granted here.",
             "Use non-exclusive terms, and avoid the acts, regions and dates of any existing exclusive licence.",
             "Exclusivity conflict", "许可排他性冲突")
CIRCULA_CODE(1203, E_NO_SUBLICENCE, kExecution, 422, false, 4,
             "The licence cannot be sublicensed, or not to this depth.",
             "Remove sublicensing from the terms, or obtain a licence that allows it.",
             "Sublicensing not allowed", "不得再许可")
CIRCULA_CODE(1204, E_LICENCE_INACTIVE, kExecution, 409, false, 4,
             "The licence has not started, has expired or was terminated.",
             "Check its dates with `circula show ID`. If it has ended, obtain a new licence. "
             "For a product's input, its maker or holders need one.",
             "Licence not in force", "许可未生效或已终止")
CIRCULA_CODE(1401, E_INPUT_BASIS, kExecution, 422, false, 4,
             "The maker is not entitled to use one of the product's inputs.",
             "Use the maker's own products, or certified inputs for which it has right U or a licence to derive.",
             "No right to use the input", "无权使用上游数据")
CIRCULA_CODE(1404, E_GRADE_LOWERED, kExecution, 422, false, 4,
             "The grade or the level of personal information is lower than that of an input or source.",
             "Match the highest input or source. From rules 3, an assessor can attest a product's de-identification.",
             "Grade too low", "数据级别过低")
CIRCULA_CODE(1501, E_NOT_CERTIFIED, kExecution, 409, false, 4,
             "The asset or product has no certificate in force, or an input's certificate was revoked.",
             "Check its status with `circula show ID`, and apply to a registrar for certification.",
             "No valid certificate", "无有效登记凭证")
CIRCULA_CODE(1503, E_ALREADY_LISTED, kExecution, 409, false, 4,
             "The product already has a live listing at this exchange.",
             "Update the existing listing, or delist it first.",
             "Already listed", "产品已挂牌")
CIRCULA_CODE(1505, E_CROSS_EXCHANGE, kExecution, 422, false, 4,
             "The organisation must use its home exchange, or an exchange has not joined clearing in this currency.",
             "Use the home exchange, or ask both exchanges to submit `clearing join`.",
             "Accounts at another exchange", "账户属于其他数据交易机构")
CIRCULA_CODE(1601, E_PRICE_CHANGED, kExecution, 409, false, 4,
             "The purchase order does not refer to the listing's current price version.",
             "Check the current price, then place the purchase order again.",
             "Price changed", "价格已变更")
CIRCULA_CODE(1602, E_PURPOSE, kExecution, 422, false, 4,
             "The listing or purchase order does not allow this purpose.",
             "Choose a purpose that the listing offers. A contract must keep the purpose of its purchase order.",
             "Purpose not allowed", "用途不在许可范围内")
CIRCULA_CODE(1603, E_BUYER, kExecution, 409, false, 4,
             "The buyer would be buying from itself, or an exchange would be a party to a deal that it settles.",
             "Check that the buyer, the seller and the exchange are different organisations.",
             "Self-dealing not allowed", "不得自我交易")
CIRCULA_CODE(1701, E_TERMS, kExecution, 422, false, 4,
             "The terms are incomplete or out of range, or conflict with the listing, purchase order, "
             "contract or title.",
             "Correct the reported field, then collect the signatures again.",
             "Invalid terms", "条款无效")
CIRCULA_CODE(1702, E_SCHEDULE_SUM, kExecution, 422, false, 4,
             "The milestone amounts do not add up to the contract total.",
             "Correct the milestone amounts or the total.",
             "Milestones do not add up", "履约阶段金额与总额不符")
CIRCULA_CODE(1801, E_BANK_REF, kExecution, 409, false, 4,
             "Another record already uses this bank reference.",
             "Check whether the transfer is already recorded. Each transfer needs its own reference.",
             "Duplicate bank reference", "银行流水号重复")
CIRCULA_CODE(1802, E_BANK, kExecution, 403, false, 5,
             "The exchange has no settlement bank for this currency, or a different bank signed the record.",
             "Find the settlement bank with `circula show bank/EXCHANGE/CURRENCY`. If there is none, the "
             "exchange must appoint one.",
             "Not the settlement bank", "非指定结算银行")
CIRCULA_CODE(1901, E_FUNDS, kExecution, 409, false, 4,
             "The amount exceeds the organisation's available balance, or the exchange's cash in clearing.",
             "Reduce the amount. Otherwise make a deposit if your balance is too low (`circula statement --account`), or wait for clearing if the exchange lacks cash.",
             "Insufficient funds", "可用资金不足")
CIRCULA_CODE(1902, E_HOLD_EXISTS, kExecution, 409, false, 4,
             "The milestone already has a hold.",
             "Use the existing hold, or release it first.",
             "Hold already exists", "已有预留款项")
CIRCULA_CODE(1903, E_DELIVERED, kExecution, 409, false, 4,
             "A hold cannot be released once delivery has started.",
             "Accept or reject the delivery, submit a final count, or ask the seller to terminate.",
             "Delivery has started", "交付已开始")
CIRCULA_CODE(2001, E_NOT_FUNDED, kExecution, 409, false, 4,
             "The milestone has no hold, or its hold has expired.",
             "Unless the milestone has ended, ask the buyer to place a hold.",
             "Milestone not funded", "尚未预留资金")
CIRCULA_CODE(2002, E_DIGEST, kExecution, 422, false, 4,
             "The delivery has both a content digest and an endpoint digest, or neither.",
             "Specify exactly one of the two digests.",
             "Exactly one digest required", "须且仅须提供一项摘要")
CIRCULA_CODE(2201, E_LATE, kExecution, 409, false, 4,
             "The deadline to examine, decide, reject or redeliver has passed.",
             "Check the current status with `circula show ID`. If a delivery is deemed accepted, ask the "
             "seller for a refund.",
             "Deadline passed", "已超过期限")
CIRCULA_CODE(2202, E_NOT_DELIVERED, kExecution, 409, false, 4,
             "No delivery is awaiting acceptance.",
             "Wait for the seller to complete the delivery.",
             "Not delivered", "尚未交付")
CIRCULA_CODE(2301, E_NOT_ACCEPTED, kExecution, 409, false, 4,
             "The milestone has not been accepted, or the reported acceptance time is invalid.",
             "Accept the delivery, or wait until it is deemed accepted. For a reported deal, check the "
             "acceptance time.",
             "Not accepted", "尚未验收")
CIRCULA_CODE(2302, E_DISPUTED, kExecution, 409, false, 4,
             "The deal has an unresolved dispute.",
             "Wait for the arbitrator's ruling.",
             "Disputed", "存在争议")
CIRCULA_CODE(2303, E_EXCEEDS_HOLD, kExecution, 422, false, 4,
             "The amount exceeds the milestone's amount or its hold.",
             "Reduce the amount to settle.",
             "Amount exceeds the milestone", "超过履约阶段金额")
CIRCULA_CODE(2304, E_SETTLED, kExecution, 409, false, 4,
             "The milestone is already settled, or is free of charge.",
             "No further settlement is needed. Check the contract with `circula show ID`.",
             "Already settled", "已结算")
CIRCULA_CODE(2401, E_REFUND_EXCEEDS, kExecution, 422, false, 4,
             "The refunds would exceed the settled amount.",
             "Refund no more than the remaining amount.",
             "Refund too large", "退款超过已结算金额")
CIRCULA_CODE(2402, E_UNKNOWN_EVENT, kExecution, 404, false, 3,
             "The sale to be refunded does not exist.",
             "Specify the event id of a settled sale.",
             "Unknown event", "结算事件不存在")
CIRCULA_CODE(2601, E_VERSION, kExecution, 409, false, 4,
             "An agreement or product version is out of sequence, or a proof file is newer than this binary.",
             "Use the next version number. To verify a newer proof file, upgrade circula.",
             "Wrong version", "版本不符")
CIRCULA_CODE(2602, E_PRODUCT, kExecution, 409, false, 4,
             "The agreement's product is missing, differs from the previous version's, or already has an agreement.",
             "Check the product. To change its terms, register a new version of its existing agreement.",
             "Product conflict", "产品已有协议或不一致")
CIRCULA_CODE(2603, E_EFFECTIVE, kExecution, 422, false, 4,
             "The agreement's period is empty or out of range, or does not start after the previous version starts.",
             "Start the version later than the previous one, and end it after it starts.",
             "Invalid effective period", "协议生效期错误")
CIRCULA_CODE(2604, E_STEPS, kExecution, 422, false, 4,
             "The agreement's steps are in the wrong order, or use an unknown kind or option.",
             "Correct the reported step. Put taxes first, and end with exactly one split.",
             "Invalid steps", "分配步骤错误")
CIRCULA_CODE(2605, E_RATE, kExecution, 422, false, 4,
             "A rate or share is out of range. The whole is 1,000,000 ppm, and a share of a split is at least 1 ppm.",
             "Use a rate or share in the reported range.",
             "Invalid rate", "比例超出范围")
CIRCULA_CODE(2606, E_SHARE_SUM, kExecution, 422, false, 4,
             "A split does not add up to 1,000,000 ppm, or a royalty step is empty or exceeds that total.",
             "Make the split add up to exactly 100%, and the royalties to at most 100%.",
             "Shares do not add up", "份额之和有误")
CIRCULA_CODE(2607, E_TIERS, kExecution, 422, false, 4,
             "The tiers are missing or not in ascending order, or the last tier has an upper bound.",
             "List the tiers by ascending upper bound, and omit the bound of the last one.",
             "Invalid tiers", "阶梯设置有误")
CIRCULA_CODE(2608, E_DUP_ID, kExecution, 422, false, 4,
             "Two different counters of the agreement have the same id.",
             "Give each counter its own id.",
             "Duplicate counter id", "计数器 ID 重复")
CIRCULA_CODE(2609, E_PARTY, kExecution, 422, false, 4,
             "A party is missing, appears twice in a split, or is its own guarantor.",
             "List each party once, and use a different organisation as guarantor.",
             "Invalid party", "协议当事人错误")
CIRCULA_CODE(2610, E_RETROACTIVE, kExecution, 422, false, 4,
             "The agreement or its end would take effect in the past.",
             "Choose a future time, or omit the time to use the current ledger time.",
             "Retroactive agreement", "不得溯及既往")
CIRCULA_CODE(2611, E_COSIGN, kExecution, 403, false, 5,
             "A party whose consent is required has not signed.",
             "Ask every required party to sign the draft.",
             "Party has not signed", "协议当事人未签名")
CIRCULA_CODE(2612, E_ROYALTY_BELOW, kExecution, 422, false, 4,
             "The royalty is lower than a licence requires.",
             "Raise the royalty to at least the rate in the licence.",
             "Royalty too low", "许可使用费过低")
CIRCULA_CODE(2701, E_DUP_EVENT, kExecution, 409, false, 4,
             "An event with this id has already been distributed.",
             "Remove the duplicate, or give each event its own id.",
             "Duplicate event", "收益事件重复")
CIRCULA_CODE(2702, E_CYCLE, kExecution, 422, false, 4,
             "A product would be its own input or pay royalties to itself, directly or indirectly.",
             "Remove the input or royalty that creates the cycle.",
             "Circular dependency", "循环依赖")
CIRCULA_CODE(2703, E_DEPTH, kExecution, 422, false, 4,
             "The inputs or royalties are nested more than 8 levels deep.",
             "Use fewer intermediate products.",
             "Too many levels", "层级过深")
CIRCULA_CODE(2704, E_NODES, kExecution, 422, false, 4,
             "The sale's distribution tree has too many nodes. The ledger allows 64.",
             "Reduce the number of royalty items in the agreements.",
             "Distribution too large", "分配节点过多")
CIRCULA_CODE(2705, E_NO_AGREEMENT, kExecution, 422, false, 4,
             "No matching version of a revenue agreement covers the time or period.",
             "Check the dates and the version. If the product has no revenue agreement, register one first.",
             "No agreement in force", "无有效的收益分配协议")
CIRCULA_CODE(2801, E_PERIOD_OPEN, kExecution, 409, true, 6,
             "The period, or the waiting time that follows it, has not ended.",
             "Close the period later, or choose an earlier end date.",
             "Period still open", "期间未结束")
CIRCULA_CODE(2802, E_CLOSED, kExecution, 409, false, 4,
             "All or part of the period is already closed.",
             "Choose dates that do not overlap a closed period.",
             "Period already closed", "期间已结账")
CIRCULA_CODE(2901, E_CLAWBACK, kExecution, 409, false, 4,
             "The organisation owes money at this exchange because of a refund or guarantee.",
             "The debtor must deposit the amount owed, or wait until future income repays it.",
             "Outstanding debt", "存在未清偿欠款")
CIRCULA_CODE(3101, E_NOT_SHARED, kExecution, 409, false, 4,
             "The catalogue entry is unpublished or retired, or its provider does not share the data.",
             "Check the entry's status and sharing attribute with `circula show ID`.",
             "Not available for sharing", "不可共享")
CIRCULA_CODE(3201, E_PUBLIC_ASSET, kExecution, 409, false, 4,
             "The restrictions on public data, or on a department's income, do not allow this action.",
             "Use public data through an authorised operation. Pay a department to its registered treasury account.",
             "Restricted public data", "公共数据资源受限")
CIRCULA_CODE(3202, E_PRICE_GUIDE, kExecution, 422, false, 4,
             "The product of an authorised operation has no price cap, or the price would exceed it.",
             "Lower the price, or ask the department to set the cap with `operation price-cap`.",
             "Price cap missing or exceeded", "未设定或超出上限收费标准")
CIRCULA_CODE(3203, E_REDEVELOP, kExecution, 403, false, 4,
             "An operator and its affiliates cannot make, hold or sell derivatives of their operation's products.",
             "Have the operator register the product directly from the operation's resources.",
             "Redevelopment not allowed", "运营机构不得参与再开发")
CIRCULA_CODE(3701, E_QUORUM, kExecution, 409, false, 4,
             "Too few of the required organisations have approved.",
             "Collect more approvals. Run `circula voter list` to see the voters.",
             "Quorum not reached", "未达到法定数量")
CIRCULA_CODE(3702, E_VETOED, kExecution, 409, false, 4,
             "A regulator has vetoed the proposal.",
             "Read the reason for the veto, then submit a revised proposal.",
             "Vetoed", "已被监管机构否决")
CIRCULA_CODE(3703, E_TOO_SOON, kExecution, 409, false, 4,
             "A required waiting period has not ended.",
             "Wait until the reported time and try again. If you specified a start date, choose a later one.",
             "Too soon", "等待期未满")
CIRCULA_CODE(3704, E_STOPPED, kExecution, 409, false, 4,
             "The members have temporarily stopped records of this type.",
             "Sign and submit a new record after the stop ends. Run `circula decide list` to see the reason.",
             "Record type stopped", "该类记录已被成员紧急停用")
CIRCULA_CODE(9001, E_DISK_FULL, kNode, 503, true, 6,
             "Free disk space is too low. A node at its reserve serves reads but rejects writes.",
             "Free some disk space; a running node resumes automatically. Meanwhile, submit records to another node.",
             "Disk full", "磁盘空间不足")
CIRCULA_CODE(9002, E_NO_LEADER, kNode, 503, true, 6,
             "The node does not currently know of a leader.",
             "Resubmit the same record in a few seconds. If the error persists, run `circula status`.",
             "No leader", "暂无领导节点")
CIRCULA_CODE(9003, E_FINALITY_STALLED, kNode, 503, true, 6,
             "The records are ordered, but a quorum of voters has not yet cosigned them.",
             "Retry shortly. If the error persists, run `circula status` and bring the missing voters back online.",
             "Not yet final", "尚未最终确认")
CIRCULA_CODE(9004, E_QUOTA, kNode, 429, true, 6,
             "The organisation, key or address has exceeded its budget or rate limit, or a queue on the node is full.",
             "Wait for the interval in the Retry-After header, then resend the same request.",
             "Too many requests", "请求过多")
CIRCULA_CODE(9005, E_SESSION, kNode, 401, false, 5,
             "The request has no valid session, or the login failed.",
             "Log in again with a registered key. The command line logs in automatically.",
             "Session required", "需要登录会话")
CIRCULA_CODE(9006, E_NOT_PARTY, kNode, 403, false, 5,
             "The object does not exist, or your organisation is not allowed to read it.",
             "Check the id, or select the home of a party or an authority with --home or --ctx.",
             "Not a party", "无权查看")
CIRCULA_CODE(9007, E_NO_ROUTE, kNode, 404, false, 3,
             "The node does not serve this path at this address.",
             "Look up the path in /v1/openapi.json or docs/reference/api.md.",
             "Unknown path", "路径不存在")
CIRCULA_CODE(9008, E_HTTP_METHOD, kNode, 405, false, 2,
             "The path does not support this HTTP method.",
             "Use a method listed in the Allow header.",
             "Method not allowed", "不支持的请求方法")
CIRCULA_CODE(9009, E_REQUEST, kNode, 400, false, 2,
             "The request is malformed or has an invalid parameter.",
             "Correct the request. The parameters are described in /v1/openapi.json.",
             "Bad request", "请求格式错误")
CIRCULA_CODE(9010, E_TOO_SLOW, kNode, 408, true, 6,
             "The node did not receive the complete request in time.",
             "Check the connection and retry, or send smaller requests.",
             "Request timeout", "请求超时")
CIRCULA_CODE(9011, E_UNAVAILABLE, kNode, 503, true, 6,
             "The node is starting, stopping or catching up, or returned an unusable response.",
             "Retry shortly, or use another node.",
             "Node unavailable", "节点暂不可用")
CIRCULA_CODE(9012, E_CURSOR, kNode, 410, false, 3,
             "The cursor does not belong to this query or this ledger.",
             "Restart the query without a cursor.",
             "Invalid cursor", "游标无效")
CIRCULA_CODE(9013, E_CONNECTIONS, kNode, 503, true, 6,
             "The node has reached its limit of connections or of concurrent large transfers.",
             "Retry shortly, or use another node.",
             "Too many connections", "连接数过多")
CIRCULA_CODE(9014, E_EXPECTED_HOST, kNode, 421, false, 2,
             "The Host or Origin header does not match this node.",
             "Use the address that the node prints at startup.",
             "Wrong host", "主机名不符")
CIRCULA_CODE(9015, E_NO_VIEWS, kNode, 501, false, 9,
             "This node runs without views, so it offers no search, tasks, lists of related objects or market figures.",
             "Use a node that serves readers, usually a learner. Ask the operator for its address.",
             "Not offered by this node", "本节点不提供此查询")
CIRCULA_CODE(9016, E_WITHHELD, kNode, 451, false, 5,
             "The response would contain a text that the node's operator withholds, and a proof cannot be edited.",
             "Read the object without a proof, or ask a national regulator or an auditor for the proof.",
             "Withheld by the operator", "内容已被运营方屏蔽")
CIRCULA_CODE(9101, E_STORAGE_CORRUPT, kNode, 500, false, 20,
             "Stored data is missing, is malformed or fails its integrity check.",
             "Keep the directory unchanged, and see docs/operations/monitoring.md, \"Storage damage\".",
             "Corrupt storage", "存储损坏")
CIRCULA_CODE(9102, E_STORAGE_FAILED, kNode, 500, false, 21,
             "A disk operation failed. The node stops because retrying a failed write or sync is unsafe.",
             "Check the disk, then restart the node.",
             "Disk failure", "磁盘故障")
CIRCULA_CODE(9103, E_STORAGE_LOCKED, kNode, 500, false, 9,
             "Another process has locked the directory.",
             "Stop that process, or use a different directory.",
             "Directory in use", "目录正被占用")
CIRCULA_CODE(9104, E_FORMAT_VERSION, kNode, 500, false, 9,
             "This binary does not support the data's format or the chain's rules version.",
             "Use a version of circula that supports it, or replace the node. Do not move or delete the node's data.",
             "Incompatible version", "版本不兼容")
CIRCULA_CODE(9105, E_IN_DOUBT, kNode, 503, false, 20,
             "The node has lost state that it had acknowledged as durable.",
             "Replace the node, using a new node id. Until then it follows the chain but does not vote.",
             "Durable state lost", "持久化状态丢失")
CIRCULA_CODE(9106, E_DIVERGED, kNode, 500, false, 40,
             "A final checkpoint contradicts this node's own execution.",
             "Stop using the node, and keep its directory as evidence.",
             "State diverged", "状态分歧")
CIRCULA_CODE(9107, E_OUT_OF_MEMORY, kNode, 500, false, 22,
             "The process ran out of memory. A node stops, because other nodes may execute the same entry.",
             "Give the process more memory, then start it again.",
             "Out of memory", "内存不足")
CIRCULA_CODE(9201, E_CONFIG, kClient, 400, false, 10,
             "A setting is invalid, or does not match the node's keys or data.",
             "Correct the reported setting, then run `circula config check`.",
             "Invalid configuration", "配置错误")
CIRCULA_CODE(9202, E_PROOF, kClient, 422, false, 7,
             "The proof is malformed, or does not match its claims or the signed root hash.",
             "Do not rely on the content. Get a new copy; if that also fails, keep both as evidence.",
             "Verification failed", "验证失败")
CIRCULA_CODE(9203, E_TRUST, kClient, 422, false, 7,
             "The signatures do not satisfy the trust policy, or the policy is invalid.",
             "Compare the policy's fingerprint with the one from the genesis ceremony.",
             "Not trusted", "不满足信任策略")
CIRCULA_CODE(9204, E_FILE, kClient, 400, false, 9,
             "A file or directory cannot be read, written or used.",
             "Check the path, its permissions and its contents.",
             "File error", "文件错误")
CIRCULA_CODE(9205, E_USAGE, kClient, 400, false, 2,
             "A command, option or argument is missing or invalid.",
             "Run the command with --help.",
             "Invalid usage", "用法错误")
CIRCULA_CODE(9206, E_CONNECT, kClient, 503, true, 6,
             "No node is reachable at the address, or the address cannot be bound.",
             "Check the address. Start a stopped node with `circula node run`, or a local cluster with "
             "`circula up --dir DIR`.",
             "Connection failed", "连接失败")
CIRCULA_CODE(9207, E_KEY_FILE, kClient, 400, false, 30,
             "The key file is missing, cannot be opened or contains the wrong key.",
             "Check the key's name and passphrase, and the file's format and permissions (0600).",
             "Key file error", "密钥文件错误")
CIRCULA_CODE(9208, E_DRAFT, kClient, 422, false, 4,
             "The draft is invalid, lacks signatures or does not require this key.",
             "Run `circula draft show FILE` to see the required signers.",
             "Draft not usable", "草稿不可用")
CIRCULA_CODE(9209, E_NOTHING, kClient, 404, false, 8,
             "The location contains no chain to audit or export.",
             "Specify a node's directory or an exported chain.",
             "No chain found", "未找到链数据")
CIRCULA_CODE(9210, E_FINDINGS, kClient, 422, false, 8,
             "An audit or comparison found discrepancies.",
             "Review each finding, and keep the files as evidence.",
             "Discrepancies found", "发现差异")
CIRCULA_CODE(9211, E_TIMEOUT, kClient, 504, true, 6,
             "The operation did not finish in time. A submitted record may still become final.",
             "Check the node with `circula status`, or a record with `circula show ID`. Resubmitting the "
             "same signed record is safe.",
             "Timed out", "等待超时")
CIRCULA_CODE(9212, E_HAZARD, kClient, 422, false, 4,
             "The action is valid, but its result is almost certainly not intended. Nothing was signed.",
             "Follow the advice in the message. For a deliberate exception, name the hazard with --accept-hazard.",
             "Stopped by a hazard", "存在风险，已停止")
